CREATE TYPE order_status AS ENUM ('new', 'paid', 'shipped');
CREATE SEQUENCE order_ids START 1000;
CREATE TABLE customers (
  id INTEGER PRIMARY KEY, email VARCHAR(200) NOT NULL UNIQUE CHECK (email LIKE '%@%'),
  "Full Name" TEXT COLLATE NOCASE, country CHAR(2) NOT NULL DEFAULT 'NL' CHECK (length(country) = 2),
  referrer INTEGER REFERENCES customers (id), created_at TIMESTAMPTZ NOT NULL DEFAULT now());
CREATE TABLE products (
  sku VARCHAR PRIMARY KEY, price DECIMAL(10,2) NOT NULL CHECK (price > 0), tags VARCHAR[],
  kind TEXT NOT NULL CHECK (kind IN ('book', 'toy')), active BOOLEAN DEFAULT true);
CREATE TABLE orders (
  id BIGINT PRIMARY KEY DEFAULT nextval('order_ids'), customer_id INTEGER NOT NULL REFERENCES customers (id),
  status order_status NOT NULL DEFAULT 'new', placed DATE DEFAULT current_date);
CREATE TABLE items (
  order_id BIGINT REFERENCES orders (id), sku VARCHAR REFERENCES products (sku),
  quantity SMALLINT NOT NULL CHECK (quantity BETWEEN 1 AND 99), doubled INTEGER AS (quantity * 2),
  PRIMARY KEY (order_id, sku));
CREATE SCHEMA audit;
CREATE TABLE audit.events (id UUID PRIMARY KEY DEFAULT uuid(), payload JSON, "at" TIMESTAMP);
ALTER TABLE audit.events ADD COLUMN rate DECIMAL(3,3);
