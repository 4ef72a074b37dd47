-- Runs once, while the volume is empty. The application gets its own login, and never sees the owner's password.
\set password `cat /run/secrets/db_app`
CREATE ROLE "shop" LOGIN PASSWORD :'password';
CREATE DATABASE "shop" OWNER "shop";
