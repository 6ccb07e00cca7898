-- detected by: node-agreement
CREATE TYPE mood AS ENUM ('glad');
-- @fault rebuild follower
