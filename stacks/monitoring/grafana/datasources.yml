# entrypoint.sh sets the variable.
apiVersion: 1
datasources:
  - name: Prometheus
    uid: prometheus
    type: prometheus
    access: proxy
    basicAuth: true
    basicAuthUser: apiarist
    secureJsonData:
      basicAuthPassword: $GF_SECURITY_ADMIN_PASSWORD
    url: http://prometheus:9090
    isDefault: true
  - name: Alertmanager
    uid: alertmanager
    type: alertmanager
    access: proxy
    basicAuth: true
    basicAuthUser: apiarist
    secureJsonData:
      basicAuthPassword: $GF_SECURITY_ADMIN_PASSWORD
    url: http://alertmanager:9093
    jsonData:
      implementation: prometheus
