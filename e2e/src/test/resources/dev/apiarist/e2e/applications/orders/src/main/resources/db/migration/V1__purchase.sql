CREATE TABLE purchase (item text NOT NULL);
INSERT INTO purchase VALUES ('honey');
