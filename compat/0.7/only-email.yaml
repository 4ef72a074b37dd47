cluster: mail
groups: {web: {max: 2}}
notify: {email: ops@example.com}
