CREATE MACRO m() AS 1;
-- @fault upgrade 0
