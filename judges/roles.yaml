# The features that the clusters in compat do not have yet.
cluster: roles
groups:
  web: {max: 2}
roles:
  orders: {policies: ["arn:aws:iam::aws:policy/AmazonSQSFullAccess"]}
  billing: {arn: "arn:aws:iam::123456789012:role/billing"}
