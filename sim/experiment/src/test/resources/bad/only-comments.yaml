# nothing here yet
---
