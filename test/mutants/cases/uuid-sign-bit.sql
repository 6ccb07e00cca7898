SELECT UUID '0b0f5d3c-4b4f-4f6e-9d7c-1a2b3c4d5e6f' AS v;
