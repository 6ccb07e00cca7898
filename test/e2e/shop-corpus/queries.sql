SELECT c.country, sum(i.quantity * p.price) FROM customers c JOIN orders o ON o.customer_id = c.id JOIN items i ON i.order_id = o.id JOIN products p USING (sku) WHERE o.placed > DATE '1999-01-01' GROUP BY 1;
UPDATE orders SET status = 'paid' WHERE id = 2;
SELECT * FROM orders WHERE customer_id < 3 ORDER BY placed LIMIT 2;
