just a sentence
