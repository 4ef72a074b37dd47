# A long run starts while the new manager boots, which then leaves again.
cluster seed=1 managers=1 activeManagers
group name=web
service name=report job=3000 cron=59 onManagers
upgrade at=-30
expect managers=1 service=report running=1 journal="it leaves after the run of report"
end at=800
