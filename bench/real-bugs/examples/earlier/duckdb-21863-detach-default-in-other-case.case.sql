-- goldeneye case 1
ATTACH ':memory:' AS archive;
USE archive;
DETACH ARCHIVE;
