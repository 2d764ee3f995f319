name: nothing else
