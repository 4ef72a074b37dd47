# A group keeps two surplus instances for its headroom, minutes after a removal. That launches nothing, so it buys no node back.
cluster seed=2593991 consolidateAfter=60 slowCalls=10 lateEvents=60 staleReads=100 closedAt=4841 closedFor=1200 autoUpgrade
group name=g0 min=1 sizes spot
group name=data zonal max=7 type=2x8 spot headroom=3 boot=280
service name=s0 replicas=2 cpu=1000 memory=512 startFirst start=100 stop=10
service name=s1 replicas=6 cpu=250 memory=1024 startFirst start=45
service name=s2 replicas=3 cpu=1500 memory=2500 startFirst start=45 stop=40
service name=s3 replicas=9 cpu=1500 memory=2500 perNode=1
service name=s4 block cpu=500 memory=512
service name=agent global cpu=100 memory=128
scale at=1505 service=s4 to=5 when=paused after=6
scale at=2866 service=s1 to=0 when=paused after=0
desired at=2923 group=data by=-2 when=paused after=27
rollback at=4121 service=s3 when=launching after=29
scale at=5954 service=s0 to=8 when=paused after=5
new-image at=5002
pause at=2049 for=900 when=surge after=26
resume at=2892
-1499 launch m1 (i-000000000000001a1) in managers
-1499 launch m2 (i-000000000000002a1) in managers
-1499 launch m3 (i-000000000000003a1) in managers
-1499 launch m4 (i-000000000000004a1) in g0
-1485   journal join waiting i-000000000000001a1: SWARM_UNREACHABLE: no manager has joined the swarm yet
-1485   journal join waiting i-000000000000002a1: SWARM_UNREACHABLE: no manager has joined the swarm yet
-1485   journal join waiting i-000000000000003a1: SWARM_UNREACHABLE: no manager has joined the swarm yet
-1484   journal join waiting i-000000000000004a1: SWARM_UNREACHABLE: no manager has joined the swarm yet
-1484   journal controller waiting cluster: SWARM_UNREACHABLE: no manager has joined the swarm yet
-1429 m2 joins
-1427   journal join waiting i-000000000000001a1: it has not joined the swarm
-1427 drain m2
-1426   journal join done i-000000000000002a1: its node is Ready, bound and labelled
-1425   journal join waiting i-000000000000003a1: it has not joined the swarm
-1425   journal join waiting i-000000000000004a1: it has not joined the swarm
-1423 m1 joins
-1423 m4 joins
-1418 drain m1
-1418   journal join done i-000000000000001a1: its node is Ready, bound and labelled
-1417 active m4
-1417   journal join done i-000000000000004a1: its node is Ready, bound and labelled
-1415 m3 joins
-1411 drain m3
-1411   journal join done i-000000000000003a1: its node is Ready, bound and labelled
-1347   journal join-token done worker: its join token is rotated: this is the daily rotation
-1346   journal join-token done manager: its join token is rotated: no rotation within the last year is known
-1195   journal capacity done data: it grows from 0 to 5 for $308 a month: no room for 1 task of s4, 3 tasks of headroom of data
-1195 desired of data 0 -> 5
-1195   journal capacity done g0: it grows by 9 nodes of 2x4 for $481 a month: no room for 2 tasks of s0, 2 tasks of s2, 9 tasks of s3
-1195 desired of g0 1 -> 10
-1191 launch m5 (i-000000000000005a1) in g0
-1191 launch m6 (i-000000000000006a1) in g0
-1191 launch m7 (i-000000000000007a1) in g0
-1191 launch m8 (i-000000000000008a1) in g0
-1191 launch m9 (i-000000000000009a1) in g0
-1191 launch m10 (i-00000000000000aa1) in g0
-1191 launch m11 (i-00000000000000ba1) in g0
-1191 launch m12 (i-00000000000000ca1) in g0
-1191 launch m13 (i-00000000000000da1) in g0
-1191 launch m14 (i-00000000000000ea1) in data
-1191 launch m15 (i-00000000000000fa1) in data
-1191 launch m16 (i-000000000000010a1) in data
-1191 launch m17 (i-000000000000011a1) in data
-1191 launch m18 (i-000000000000012a1) in data
-1177   journal join waiting i-000000000000005a1: it has not joined the swarm
-1177   journal join waiting i-000000000000006a1: it has not joined the swarm
-1177   journal join waiting i-000000000000007a1: it has not joined the swarm
-1177   journal join waiting i-000000000000008a1: it has not joined the swarm
-1177   journal join waiting i-000000000000009a1: it has not joined the swarm
-1176   journal join waiting i-00000000000000aa1: it has not joined the swarm
-1175   journal join waiting i-00000000000000ba1: it has not joined the swarm
-1175   journal join waiting i-00000000000000ca1: it has not joined the swarm
-1175   journal join waiting i-00000000000000da1: it has not joined the swarm
-1175   journal join waiting i-00000000000000ea1: it has not joined the swarm
-1175   journal join waiting i-00000000000000fa1: it has not joined the swarm
-1174   journal join waiting i-000000000000010a1: it has not joined the swarm
-1174   journal join waiting i-000000000000011a1: it has not joined the swarm
-1174   journal join waiting i-000000000000012a1: it has not joined the swarm
-1170   journal metrics refused services: 6 of 6 services have no metrics: metrics.services allows no more
-1121 m9 joins
-1119 m7 joins
-1119 m10 joins
-1118   journal capacity done data: it grows from 5 to 6 for $62 a month: no room for 1 task of s4
-1118 desired of data 5 -> 6
-1117 m13 joins
-1115 m6 joins
-1114 launch m19 (i-000000000000013a1) in data
-1113 m8 joins
-1110 m5 joins
-1110 m12 joins
-1109 active m6
-1109   journal join done i-000000000000006a1: its node is Ready, bound and labelled
-1108 m11 joins
-1108 active m7
-1108   journal join done i-000000000000007a1: its node is Ready, bound and labelled
-1107 active m8
-1107   journal join done i-000000000000008a1: its node is Ready, bound and labelled
-1107 active m9
-1107   journal join done i-000000000000009a1: its node is Ready, bound and labelled
-1105 active m10
-1104   journal join done i-00000000000000aa1: its node is Ready, bound and labelled
-1104 active m13
-1104   journal join done i-00000000000000da1: its node is Ready, bound and labelled
-1099   journal volume done eu-west-1a/s4-1: it is created as vol-1
-1089 active m5
-1088   journal join done i-000000000000005a1: its node is Ready, bound and labelled
-1088 active m11
-1088   journal join done i-00000000000000ba1: its node is Ready, bound and labelled
-1087 active m12
-1086   journal join done i-00000000000000ca1: its node is Ready, bound and labelled
-1085   journal join waiting i-000000000000013a1: it has not joined the swarm
-1085   journal volume done eu-west-1a/s4-1: it is attached to m7: a task waits for it
-1075 m7 mounts eu-west-1a/s4-1
-907 m16 joins
-904 m17 joins
-902 m15 joins
-902 active m16
-902   journal join done i-000000000000010a1: its node is Ready, bound and labelled
-902 active m17
-902   journal join done i-000000000000011a1: its node is Ready, bound and labelled
-900 m14 joins
-899 m18 joins
-897 active m14
-897   journal join done i-00000000000000ea1: its node is Ready, bound and labelled
-897 active m15
-897   journal join done i-00000000000000fa1: its node is Ready, bound and labelled
-891 active m18
-891   journal join done i-000000000000012a1: its node is Ready, bound and labelled
-826 m19 joins
-822 active m19
-822   journal join done i-000000000000013a1: its node is Ready, bound and labelled
-749   journal scale-down done i-000000000000012a1: it is chosen for scale-down: it is not needed: it runs no tasks that would have to move
-749 pause m18
-745   journal removal done i-000000000000012a1: its node is drained
-745 drain m18
-738   journal removal done i-000000000000012a1: it is terminated: it is not needed
-737 terminating m18 of data
-737 Apiarist has terminated m18: CHOSEN
-713 remove the node of m18
-713   journal leave done i-000000000000012a1: its node is drained and removed
-713 m18 is off
2892 EVENT resume
3312 EVENT scale service=s4 to=5
3316   journal volume done eu-west-1a/s4-2: it is created as vol-2
3316   journal volume done eu-west-1a/s4-3: it is created as vol-3
3316   journal volume done eu-west-1a/s4-4: it is created as vol-4
3320   journal capacity done data: it grows from 5 to 7 for $123 a month: no room for 1 task of s4, 3 tasks of headroom of data
3321 desired of data 5 -> 7
3324 launch m20 (i-000000000000014a1) in data
3324 launch m21 (i-000000000000015a1) in data
3334   journal volume done eu-west-1a/s4-2: it is attached to m19: a task waits for it
3335   journal volume done eu-west-1a/s4-3: it is attached to m19: a task waits for it
3335   journal volume done eu-west-1a/s4-4: it is attached to m19: a task waits for it
3337   journal join waiting i-000000000000014a1: it has not joined the swarm
3337   journal join waiting i-000000000000015a1: it has not joined the swarm
3341 m19 mounts eu-west-1a/s4-2
3343 m19 mounts eu-west-1a/s4-3
3343 m19 mounts eu-west-1a/s4-4
3608 m20 joins
3611 active m20
3611   journal join done i-000000000000014a1: its node is Ready, bound and labelled
3613   journal volume done eu-west-1a/s4-5: it is created as vol-5
3616 m21 joins
3617   journal volume done eu-west-1a/s4-5: it is attached to m20: a task waits for it
3621 active m21
3621   journal join done i-000000000000015a1: its node is Ready, bound and labelled
3631 m20 mounts eu-west-1a/s4-5
3695   journal scale-down done i-000000000000006a1: it is chosen for scale-down: it is not needed: 4 tasks fit elsewhere in every simulated order
3696 pause m6
3698 EVENT scale service=s1 to=0
3700   journal removal done i-000000000000006a1: its tasks move to other nodes
3700   journal leave done i-000000000000006a1: it is moving its tasks to other nodes: s0
3700 beginSurge s0 2+1
3724 EVENT desired group=data by=-2
3727 EVENT pause for=900
3738   journal removal waiting i-000000000000006a1: s0: 1 of 2 tasks run
3811   journal removal waiting i-000000000000006a1: s0: its new tasks must run for 60 seconds
3851 beginSurge s0 2+1
3875   journal removal done i-000000000000006a1: its node is drained
3875 drain m6
3913   journal removal waiting i-000000000000006a1: the headroom needs it until the surges end
3991   journal rebalance done s0: 3 of its 3 tasks run, so it returns to 2 by stopping 1 on the busiest nodes
3991 endSurge s0
3991 excused by END_OF_SURGE: needless-restart/endsurge: s0.3@m21:RUNNING
4060   journal removal done i-000000000000006a1: it is terminated: it is not needed
4060 terminating m6 of g0
4060 Apiarist has terminated m6: CHOSEN
4072 remove the node of m6
4072   journal leave done i-000000000000006a1: its node is drained and removed
4072 m6 is off
4231   journal scale-down done i-000000000000015a1: it is chosen to leave: the group has more instances than desired
4231 pause m21
4232   journal scale-down refused data: it is at its minimum of 0
4235   journal capacity done data: it grows from 5 to 7 for $123 a month: no room for its headroom without the surplus instances
4235 desired of data 5 -> 7
4235 VIOLATION bought-back/headroom: a node was removed at 4060, and now it grows from 5 to 7 for $123 a month: no room for its headroom without the surplus instances
4240   journal removal done i-000000000000015a1: it comes back: its group needs it again
4240 active m21
4653   journal pause done cluster: the pause has ended: Apiarist was paused by alice until 2026-11-21 09:42 UTC
5002 EVENT new-image
5910   journal upgrade waiting managers: its upgrade waits for the window, Saturday 10:05 UTC
5911   journal upgrade waiting g0: its upgrade waits for the window, Saturday 10:05 UTC
5911   journal upgrade waiting data: its upgrade waits for the window, Saturday 10:05 UTC
5951 EVENT rollback service=s3
5951 s3 is rolled back
6031   journal upgrade done cluster: an upgrade starts: capacity.autoUpgrade is on
6036   journal upgrade done managers: it gets new nodes that replace out-of-date ones
6036 desired of managers 3 -> 4
6036 excused by ONE_MORE: above-max/bought: managers has 4 nodes, its maximum is 3
6040 launch m22 (i-000000000000016a1) in managers
6054   journal join waiting i-000000000000016a1: it has not joined the swarm
6115 m22 joins
6117 drain m22
6117   journal join done i-000000000000016a1: its node is Ready, bound and labelled
6130   journal upgrade done i-000000000000001a1: it leaves: it is out of date
6137   journal removal done i-000000000000001a1: its node is drained
6141   journal join-token done manager: its join token is rotated: the managers have changed since the last rotation
6142   journal removal done i-000000000000001a1: it is terminated: it is out of date
6142 terminating m1 of managers
6142 Apiarist has terminated m1: CHOSEN
6155   journal leave done i-000000000000001a1: it is being demoted
6155 make m1 a worker
6155   journal leave waiting i-000000000000001a1: the manager is being demoted
6158 remove the node of m1
6158   journal leave done i-000000000000001a1: its node is drained and removed
6158 m1 is off
6187   journal upgrade done managers: it gets new nodes that replace out-of-date ones
6187 desired of managers 3 -> 4
6187 excused by ONE_MORE: above-max/bought: managers has 4 nodes, its maximum is 3
6194 launch m23 (i-000000000000017a1) in managers
6207   journal join waiting i-000000000000017a1: it has not joined the swarm
6271 m23 joins
6273 drain m23
6273   journal join done i-000000000000017a1: its node is Ready, bound and labelled
6284   journal upgrade done i-000000000000003a1: it leaves: it is out of date
6308   journal removal done i-000000000000003a1: its node is drained
6309   journal join-token done manager: its join token is rotated: the managers have changed since the last rotation
6313   journal removal done i-000000000000003a1: it is terminated: it is out of date
6314 terminating m3 of managers
6314 Apiarist has terminated m3: CHOSEN
6323   journal leave done i-000000000000003a1: it is being demoted
6323 make m3 a worker
6323   journal leave waiting i-000000000000003a1: the manager is being demoted
6324 remove the node of m3
6324   journal leave done i-000000000000003a1: its node is drained and removed
6325 m3 is off
6354   journal upgrade done managers: it gets new nodes that replace out-of-date ones
6354 desired of managers 3 -> 4
6354 excused by ONE_MORE: above-max/bought: managers has 4 nodes, its maximum is 3
6355 launch m24 (i-000000000000018a1) in managers
6367   journal join waiting i-000000000000018a1: it has not joined the swarm
6437 m24 joins
6441 drain m24
6441   journal join done i-000000000000018a1: its node is Ready, bound and labelled
6460   journal upgrade done i-000000000000002a1: it leaves: it is out of date
6467   journal removal done i-000000000000002a1: its node is drained
6479   journal removal done i-000000000000002a1: it is terminated: it is out of date
6479 terminating m2 of managers
6479 Apiarist has terminated m2: CHOSEN
6485   journal join-token done manager: its join token is rotated: the managers have changed since the last rotation
6488   journal leave done i-000000000000002a1: it is being demoted
6488 make m2 a worker
6489   journal leave waiting i-000000000000002a1: the manager is being demoted
6491 the leader is m22
6492   journal leave waiting i-000000000000002a1: its node is UNKNOWN
6492   journal controller waiting cluster: the managers do not know the state of any node
6494 remove the node of m2
6494   journal leave done i-000000000000002a1: its node is drained and removed
6495 m2 is off
6496   journal controller waiting cluster: the managers changed their leader; node states are not trusted until 2026-11-21T10:14:11Z
6570   journal upgrade done g0: it gets new nodes that replace out-of-date ones
6570 desired of g0 9 -> 10
6571   journal upgrade done data: it gets new nodes that replace out-of-date ones
6571 desired of data 7 -> 8
6571 excused by ONE_MORE: above-max/bought: data has 8 nodes, its maximum is 7
6571   journal join-token done manager: its join token is rotated: the managers have changed since the last rotation
6572 launch m25 (i-000000000000019a1) in g0
6572 launch m26 (i-00000000000001aa1) in data
6585   journal join waiting i-000000000000019a1: it has not joined the swarm
6586   journal join waiting i-00000000000001aa1: it has not joined the swarm
6653 m25 joins
6656 active m25
6656   journal join done i-000000000000019a1: its node is Ready, bound and labelled
6668   journal scale-down done i-00000000000000da1: it is chosen to leave: it is out of date
6668 pause m13
6670   journal removal done i-00000000000000da1: its tasks move to other nodes
6670   journal leave done i-00000000000000da1: it is moving its tasks to other nodes: s3
6670 beginSurge s3 9+1
6674 EVENT scale service=s0 to=8
6679   journal capacity done g0: it grows by 2 nodes of 4x8 (4x8) for $214 a month: no room for 4 tasks of s0
6679 desired of g0.4x8 0 -> 2
6684 launch m27 (i-00000000000001ba1) in g0.4x8
6684 launch m28 (i-00000000000001ca1) in g0.4x8
6695   journal join waiting i-00000000000001ba1: it has not joined the swarm
6695   journal join waiting i-00000000000001ca1: it has not joined the swarm
6708   journal removal waiting i-00000000000000da1: s3: its new tasks must run for 60 seconds
6754 m27 joins
6757 active m27
6757   journal join done i-00000000000001ba1: its node is Ready, bound and labelled
6757   journal removal done i-00000000000000da1: its node is drained
6758 drain m13
6760   journal removal done i-00000000000000da1: it comes back: pending tasks of s0 need it
6760 active m13
6765   journal scale-down done i-000000000000004a1: it is chosen to leave: it is out of date
6765 pause m4
6768 m28 joins
6769   journal removal done i-000000000000004a1: its tasks move to other nodes
6770   journal leave done i-000000000000004a1: it is moving its tasks to other nodes: s2
6770 beginSurge s2 3+1
6771   journal rebalance done s3: 10 of its 10 tasks run, so it returns to 9 by stopping 1 on the busiest nodes
6771 endSurge s3
6771 excused by END_OF_SURGE: needless-restart/endsurge: s3.10@m25:RUNNING
6774 active m28
6774   journal join done i-00000000000001ca1: its node is Ready, bound and labelled
6802   journal removal waiting i-000000000000004a1: s2: 2 of 3 tasks run
6829   journal removal waiting i-000000000000004a1: s2: its new tasks must run for 60 seconds
6857 m26 joins
6861 active m26
6861   journal join done i-00000000000001aa1: its node is Ready, bound and labelled
6871   journal scale-down done i-00000000000000ea1: it is chosen to leave: it is out of date
6871 pause m14
6875   journal removal done i-00000000000000ea1: its tasks move to other nodes
6876   journal leave done i-00000000000000ea1: it is moving its tasks to other nodes: s3
6876 beginSurge s3 9+1
6900   journal removal done i-000000000000004a1: its node is drained
6900 drain m4
6902   journal rebalance done s2: 3 of its 4 tasks run, and the others are removed, as they are not needed
6902 endSurge s2
6907   journal removal waiting i-00000000000000ea1: s3: its new tasks must run for 60 seconds
6941   journal removal done i-000000000000004a1: it is terminated: it is out of date
6941 terminating m4 of g0
6941 Apiarist has terminated m4: CHOSEN
6952 remove the node of m4
6952   journal leave done i-000000000000004a1: its node is drained and removed
6952 m4 is off
6952   journal removal done i-00000000000000ea1: its node is drained
6952 drain m14
6964   journal rebalance done s3: 9 of its 10 tasks run, and the others are removed, as they are not needed
6964 endSurge s3
6967   journal removal done i-00000000000000ea1: it is terminated: it is out of date
6967 terminating m14 of data
6967 Apiarist has terminated m14: CHOSEN
6974 remove the node of m14
6974   journal leave done i-00000000000000ea1: its node is drained and removed
6974 m14 is off
6977   journal upgrade done g0: it gets new nodes that replace out-of-date ones
6977 desired of g0 9 -> 10
6978 launch m29 (i-00000000000001da1) in g0
6988   journal join waiting i-00000000000001da1: it has not joined the swarm
7007   journal upgrade done data: it gets new nodes that replace out-of-date ones
7007 desired of data 7 -> 8
7007 excused by ONE_MORE: above-max/bought: data has 8 nodes, its maximum is 7
7013 launch m30 (i-00000000000001ea1) in data
7023   journal join waiting i-00000000000001ea1: it has not joined the swarm
7048 m29 joins
7051 active m29
7051   journal join done i-00000000000001da1: its node is Ready, bound and labelled
7062   journal scale-down done i-00000000000000ba1: it is chosen to leave: it is out of date
7062 pause m11
7063   journal removal done i-00000000000000ba1: its tasks move to other nodes
7064   journal leave done i-00000000000000ba1: it is moving its tasks to other nodes: s3
7064 beginSurge s3 9+1
7097   journal removal waiting i-00000000000000ba1: s3: its new tasks must run for 60 seconds
7152   journal removal done i-00000000000000ba1: its node is drained
7152 drain m11
7153   journal rebalance done s3: 9 of its 10 tasks run, and the others are removed, as they are not needed
7153 endSurge s3
7156   journal removal done i-00000000000000ba1: it is terminated: it is out of date
7156 terminating m11 of g0
7156 Apiarist has terminated m11: CHOSEN
7164 remove the node of m11
7164   journal leave done i-00000000000000ba1: its node is drained and removed
7164 m11 is off
7189   journal upgrade done g0: it gets new nodes that replace out-of-date ones
7189 desired of g0 9 -> 10
7195 launch m31 (i-00000000000001fa1) in g0
7209   journal join waiting i-00000000000001fa1: it has not joined the swarm
7269 m31 joins
7273 active m31
7273   journal join done i-00000000000001fa1: its node is Ready, bound and labelled
7286   journal scale-down done i-00000000000000da1: it is chosen to leave: it is out of date
7287 pause m13
7300 m30 joins
7302   journal removal done i-00000000000000da1: its tasks move to other nodes
7302   journal leave done i-00000000000000da1: it is moving its tasks to other nodes: s3
7302 beginSurge s3 9+1
7307 active m30
7307   journal join done i-00000000000001ea1: its node is Ready, bound and labelled
7317   journal scale-down done i-000000000000011a1: it is chosen to leave: it is out of date
7317 pause m17
7321 beginSurge s3 9+2
7322   journal removal done i-000000000000011a1: its tasks move to other nodes
7335   journal removal waiting i-00000000000000da1: s3: its new tasks must run for 60 seconds
7353   journal removal waiting i-000000000000011a1: s3: its new tasks must run for 60 seconds
7396   journal removal done i-00000000000000da1: its node is drained
7396 drain m13
7396   journal removal done i-000000000000011a1: its node is drained
7396 drain m17
7411   journal rebalance done s3: 9 of its 11 tasks run, and the others are removed, as they are not needed
7411 endSurge s3
7424   journal removal done i-00000000000000da1: it is terminated: it is out of date
7425 terminating m13 of g0
7425 Apiarist has terminated m13: CHOSEN
7426   journal removal done i-000000000000011a1: it is terminated: it is out of date
7426 terminating m17 of data
7426 Apiarist has terminated m17: CHOSEN
7446 remove the node of m13
7446   journal leave done i-00000000000000da1: its node is drained and removed
7446 m13 is off
7446 remove the node of m17
7446   journal leave done i-000000000000011a1: its node is drained and removed
7446 m17 is off
7471   journal upgrade done g0: it gets new nodes that replace out-of-date ones
7471 desired of g0 9 -> 10
7472   journal upgrade done data: it gets new nodes that replace out-of-date ones
7472 desired of data 7 -> 8
7472 excused by ONE_MORE: above-max/bought: data has 8 nodes, its maximum is 7
7475 launch m32 (i-000000000000020a1) in g0
7475 launch m33 (i-000000000000021a1) in data
7486   journal join waiting i-000000000000020a1: it has not joined the swarm
7487   journal join waiting i-000000000000021a1: it has not joined the swarm
7552 m32 joins
7558 active m32
7558   journal join done i-000000000000020a1: its node is Ready, bound and labelled
7569   journal scale-down done i-000000000000009a1: it is chosen to leave: it is out of date
7569 pause m9
7582   journal removal done i-000000000000009a1: its tasks move to other nodes
7582   journal leave done i-000000000000009a1: it is moving its tasks to other nodes: s2
7582 beginSurge s2 3+1
7618   journal removal waiting i-000000000000009a1: s2: 2 of 3 tasks run
7636   journal removal waiting i-000000000000009a1: s2: its new tasks must run for 60 seconds
7705   journal removal done i-000000000000009a1: its node is drained
7705 drain m9
7706   journal rebalance done s2: 3 of its 4 tasks run, and the others are removed, as they are not needed
7706 endSurge s2
7750   journal removal done i-000000000000009a1: it is terminated: it is out of date
7750 terminating m9 of g0
7750 Apiarist has terminated m9: CHOSEN
7762 remove the node of m9
7762   journal leave done i-000000000000009a1: its node is drained and removed
7762 m9 is off
7764 m33 joins
7768 active m33
7768   journal join done i-000000000000021a1: its node is Ready, bound and labelled
7775   journal scale-down done i-00000000000000fa1: it is chosen to leave: it is out of date
7775 pause m15
7779   journal removal done i-00000000000000fa1: its tasks move to other nodes
7779   journal leave done i-00000000000000fa1: it is moving its tasks to other nodes: s3
7779 beginSurge s3 9+1
7788   journal upgrade done g0: it gets new nodes that replace out-of-date ones
7788 desired of g0 9 -> 10
7790 launch m34 (i-000000000000022a1) in g0
7802   journal join waiting i-000000000000022a1: it has not joined the swarm
7815   journal removal waiting i-00000000000000fa1: s3: its new tasks must run for 60 seconds
7853   journal removal done i-00000000000000fa1: its node is drained
7853 drain m15
7859   journal rebalance done s3: 9 of its 10 tasks run, and the others are removed, as they are not needed
7859 endSurge s3
7866 m34 joins
7868 active m34
7868   journal join done i-000000000000022a1: its node is Ready, bound and labelled
7870   journal removal done i-00000000000000fa1: it is terminated: it is out of date
7870 terminating m15 of data
7870 Apiarist has terminated m15: CHOSEN
7877   journal scale-down done i-00000000000000aa1: it is chosen to leave: it is out of date
7877 pause m10
7879 remove the node of m15
7880   journal leave done i-00000000000000fa1: its node is drained and removed
7880 m15 is off
7880   journal removal done i-00000000000000aa1: its tasks move to other nodes
7880   journal leave done i-00000000000000aa1: it is moving its tasks to other nodes: s3
7880 beginSurge s3 9+1
7908   journal upgrade done data: it gets new nodes that replace out-of-date ones
7908 desired of data 7 -> 8
7908 excused by ONE_MORE: above-max/bought: data has 8 nodes, its maximum is 7
7909 launch m35 (i-000000000000023a1) in data
7913   journal removal waiting i-00000000000000aa1: s3: its new tasks must run for 60 seconds
7923   journal join waiting i-000000000000023a1: it has not joined the swarm
7964   journal removal done i-00000000000000aa1: its node is drained
7964 drain m10
7966   journal rebalance done s3: 9 of its 10 tasks run, and the others are removed, as they are not needed
7966 endSurge s3
7971   journal removal done i-00000000000000aa1: it is terminated: it is out of date
7971 terminating m10 of g0
7971 Apiarist has terminated m10: CHOSEN
7978 remove the node of m10
7978   journal leave done i-00000000000000aa1: its node is drained and removed
7978 m10 is off
8014   journal upgrade done g0: it gets new nodes that replace out-of-date ones
8014 desired of g0 9 -> 10
8021 launch m36 (i-000000000000024a1) in g0
8033   journal join waiting i-000000000000024a1: it has not joined the swarm
8105 m36 joins
8107 active m36
8107   journal join done i-000000000000024a1: its node is Ready, bound and labelled
8119   journal scale-down done i-000000000000008a1: it is chosen to leave: it is out of date
8119 pause m8
8124   journal removal done i-000000000000008a1: its tasks move to other nodes
8125   journal leave done i-000000000000008a1: it is moving its tasks to other nodes: s2
8125 beginSurge s2 3+1
8161   journal removal waiting i-000000000000008a1: s2: 2 of 3 tasks run
8186   journal removal waiting i-000000000000008a1: s2: its new tasks must run for 60 seconds
8201 m35 joins
8204 active m35
8204   journal join done i-000000000000023a1: its node is Ready, bound and labelled
8211   journal scale-down done i-000000000000010a1: it is chosen to leave: it is out of date
8211 pause m16
8214   journal removal done i-000000000000010a1: its tasks move to other nodes
8214   journal leave done i-000000000000010a1: it is moving its tasks to other nodes: s3
8215 beginSurge s3 9+1
8248   journal removal done i-000000000000008a1: its node is drained
8249 drain m8
8250   journal removal waiting i-000000000000010a1: s3: its new tasks must run for 60 seconds
8253   journal rebalance done s2: 3 of its 4 tasks run, and the others are removed, as they are not needed
8253 endSurge s2
8284   journal removal waiting i-000000000000008a1: its tasks are stopping
8289   journal removal done i-000000000000010a1: its node is drained
8289 drain m16
8298   journal removal done i-000000000000008a1: it is terminated: it is out of date
8298 terminating m8 of g0
8298 Apiarist has terminated m8: CHOSEN
8300   journal rebalance done s3: 9 of its 10 tasks run, and the others are removed, as they are not needed
8300 endSurge s3
8305 remove the node of m8
8306   journal leave done i-000000000000008a1: its node is drained and removed
8306 m8 is off
8306   journal removal done i-000000000000010a1: it is terminated: it is out of date
8307 terminating m16 of data
8307 Apiarist has terminated m16: CHOSEN
8327 remove the node of m16
8327   journal leave done i-000000000000010a1: its node is drained and removed
8329 m16 is off
8334   journal upgrade done g0: it gets new nodes that replace out-of-date ones
8334 desired of g0 9 -> 10
8336 launch m37 (i-000000000000025a1) in g0
8349   journal join waiting i-000000000000025a1: it has not joined the swarm
8353   journal upgrade done data: it gets new nodes that replace out-of-date ones
8353 desired of data 7 -> 8
8353 excused by ONE_MORE: above-max/bought: data has 8 nodes, its maximum is 7
8357 launch m38 (i-000000000000026a1) in data
8369   journal join waiting i-000000000000026a1: it has not joined the swarm
8411 m37 joins
8413 active m37
8413   journal join done i-000000000000025a1: its node is Ready, bound and labelled
8428   journal scale-down done i-00000000000000ca1: it is chosen to leave: it is out of date
8428 pause m12
8432   journal removal done i-00000000000000ca1: its tasks move to other nodes
8432   journal leave done i-00000000000000ca1: it is moving its tasks to other nodes: s3
8432 beginSurge s3 9+1
8467   journal removal waiting i-00000000000000ca1: s3: its new tasks must run for 60 seconds
8509   journal removal done i-00000000000000ca1: its node is drained
8509 drain m12
8513   journal rebalance done s3: 9 of its 10 tasks run, and the others are removed, as they are not needed
8513 endSurge s3
8516   journal removal done i-00000000000000ca1: it is terminated: it is out of date
8516 terminating m12 of g0
8516 Apiarist has terminated m12: CHOSEN
8523 remove the node of m12
8523   journal leave done i-00000000000000ca1: its node is drained and removed
8523 m12 is off
8553   journal upgrade done g0: it gets new nodes that replace out-of-date ones
8554 desired of g0 9 -> 10
8560 launch m39 (i-000000000000027a1) in g0
8579   journal join waiting i-000000000000027a1: it has not joined the swarm
8643 m39 joins
8646 m38 joins
8646 active m39
8647   journal join done i-000000000000027a1: its node is Ready, bound and labelled
8655 active m38
8655   journal join done i-000000000000026a1: its node is Ready, bound and labelled
8657   journal scale-down done i-000000000000005a1: it is chosen to leave: it is out of date
8657 pause m5
8662   journal removal done i-000000000000005a1: its tasks move to other nodes
8662   journal leave done i-000000000000005a1: it is moving its tasks to other nodes: s3
8662 beginSurge s3 9+1
8664   journal scale-down done i-000000000000015a1: it is chosen to leave: it is out of date
8664 pause m21
8670   journal removal done i-000000000000015a1: its tasks move to other nodes
8670   journal leave done i-000000000000015a1: it is moving its tasks to other nodes: s0
8671 beginSurge s0 8+1
8697   journal removal waiting i-000000000000005a1: s3: its new tasks must run for 60 seconds
8714   journal removal waiting i-000000000000015a1: s0: 7 of 8 tasks run
8738   journal removal done i-000000000000005a1: its node is drained
8738 drain m5
8742   journal rebalance done s3: 9 of its 10 tasks run, and the others are removed, as they are not needed
8743 endSurge s3
8756   journal removal done i-000000000000005a1: it is terminated: it is out of date
8756 terminating m5 of g0
8756 Apiarist has terminated m5: CHOSEN
8764 remove the node of m5
8764   journal leave done i-000000000000005a1: its node is drained and removed
8765 m5 is off
8781   journal removal waiting i-000000000000015a1: s0: its new tasks must run for 60 seconds
8791   journal upgrade done g0: it gets new nodes that replace out-of-date ones
8791 desired of g0 9 -> 10
8798 launch m40 (i-000000000000028a1) in g0
8814   journal join waiting i-000000000000028a1: it has not joined the swarm
8832 beginSurge s0 8+1
8849   journal removal done i-000000000000015a1: its node is drained
8849 drain m21
8877 m40 joins
8881 active m40
8881   journal join done i-000000000000028a1: its node is Ready, bound and labelled
8889   journal removal waiting i-000000000000015a1: s0 still has additional tasks
8890   journal scale-down done i-000000000000007a1: it is chosen to leave: it is out of date
8890 pause m7
8892   journal removal done i-000000000000007a1: its tasks move to other nodes
8895   journal removal done i-000000000000015a1: it is terminated: it is out of date
8895 terminating m21 of data
8895 Apiarist has terminated m21: CHOSEN
8905 remove the node of m21
8906   journal leave done i-000000000000015a1: its node is drained and removed
8906 m21 is off
8926   journal removal waiting i-000000000000007a1: s0: 7 of 8 tasks run
8935   journal upgrade done data: it gets new nodes that replace out-of-date ones
8935 desired of data 7 -> 8
8935 excused by ONE_MORE: above-max/bought: data has 8 nodes, its maximum is 7
8938 launch m41 (i-000000000000029a1) in data
8950   journal join waiting i-000000000000029a1: it has not joined the swarm
8964   journal removal waiting i-000000000000007a1: s0: its new tasks must run for 60 seconds
8987 beginSurge s0 8+1
9026   journal removal done i-000000000000007a1: its node is drained
9026 drain m7
9026 excused by BLOCK_VOLUME: dip/drain/chosen: s4 runs 4 of 5: [s4.1@m7:RUNNING>SHUTDOWN, s4.2@m19:RUNNING, s4.3@m19:RUNNING, s4.4@m19:RUNNING, s4.5@m20:RUNNING, s4.1@-:PENDING>READY]
9038   journal volume done eu-west-1a/s4-1: it is detached: no task on m7 uses it any more
9050   journal volume done eu-west-1a/s4-1: it is attached to m38: a task waits for it
9057 m38 mounts eu-west-1a/s4-1
9063   journal removal waiting i-000000000000007a1: s4: its new tasks must run for 60 seconds
9126   journal removal waiting i-000000000000007a1: s0 still has additional tasks
9146   journal rebalance done s0: 9 of its 9 tasks run, so it returns to 8 by stopping 1 on the busiest nodes
9147 endSurge s0
9147 excused by END_OF_SURGE: needless-restart/endsurge: s0.6@m27:RUNNING
9218   journal removal done i-000000000000007a1: it is terminated: it is out of date
9218 terminating m7 of g0
9218 Apiarist has terminated m7: CHOSEN
9223 m41 joins
9227 active m41
9227   journal join done i-000000000000029a1: its node is Ready, bound and labelled
9228 remove the node of m7
9228   journal leave done i-000000000000007a1: its node is drained and removed
9228 m7 is off
9241   journal scale-down done i-000000000000014a1: it is chosen to leave: it is out of date
9241 pause m20
9244   journal removal done i-000000000000014a1: its tasks move to other nodes
9244   journal leave done i-000000000000014a1: it is moving its tasks to other nodes: s0
9244 beginSurge s0 8+1
9278   journal removal waiting i-000000000000014a1: s0: 7 of 8 tasks run
9368   journal removal waiting i-000000000000014a1: s0: its new tasks must run for 60 seconds
9397 beginSurge s0 8+1
9414   journal removal done i-000000000000014a1: its node is drained
9415 drain m20
9415 excused by BLOCK_VOLUME: dip/drain/chosen: s4 runs 4 of 5: [s4.2@m19:RUNNING, s4.3@m19:RUNNING, s4.4@m19:RUNNING, s4.5@m20:RUNNING>SHUTDOWN, s4.1@m38:RUNNING, s4.5@-:PENDING>READY]
9419   journal volume done eu-west-1a/s4-5: it is detached: no task on m20 uses it any more
9426   journal volume done eu-west-1a/s4-5: it is attached to m41: a task waits for it
9434 m41 mounts eu-west-1a/s4-5
9449   journal removal waiting i-000000000000014a1: s4: its new tasks must run for 60 seconds
9503   journal removal waiting i-000000000000014a1: s0 still has additional tasks
9540   journal rebalance done s0: 9 of its 9 tasks run, so it returns to 8 by stopping 1 on the busiest nodes
9540 endSurge s0
9540 excused by END_OF_SURGE: needless-restart/endsurge: s0.5@m27:RUNNING
9589   journal removal done i-000000000000014a1: it is terminated: it is out of date
9589 terminating m20 of data
9589 Apiarist has terminated m20: CHOSEN
9601 remove the node of m20
9601   journal leave done i-000000000000014a1: its node is drained and removed
9601 m20 is off
9631   journal upgrade done data: it gets new nodes that replace out-of-date ones
9632 desired of data 7 -> 8
9632 excused by ONE_MORE: above-max/bought: data has 8 nodes, its maximum is 7
9638 launch m42 (i-00000000000002aa1) in data
9654   journal join waiting i-00000000000002aa1: it has not joined the swarm
9929 m42 joins
9932 active m42
9932   journal join done i-00000000000002aa1: its node is Ready, bound and labelled
9942   journal scale-down done i-000000000000013a1: it is chosen to leave: it is out of date
9942 pause m19
9947   journal removal done i-000000000000013a1: its node is drained
9947 drain m19
9947 excused by BLOCK_VOLUME: dip/drain/chosen: s4 runs 2 of 5: [s4.2@m19:RUNNING>SHUTDOWN, s4.3@m19:RUNNING>SHUTDOWN, s4.4@m19:RUNNING>SHUTDOWN, s4.1@m38:RUNNING, s4.5@m41:RUNNING, s4.2@-:PENDING>READY, s4.3@-:PENDING>READY, s4.4@-:PENDING>READY]
9951   journal volume done eu-west-1a/s4-2: it is detached: no task on m19 uses it any more
9951   journal volume done eu-west-1a/s4-3: it is detached: no task on m19 uses it any more
9951   journal volume done eu-west-1a/s4-4: it is detached: no task on m19 uses it any more
9957   journal volume done eu-west-1a/s4-2: it is attached to m42: a task waits for it
9957   journal volume done eu-west-1a/s4-3: it is attached to m27: a task waits for it
9958   journal volume done eu-west-1a/s4-4: it is attached to m42: a task waits for it
9970 m42 mounts eu-west-1a/s4-2
9970 m27 mounts eu-west-1a/s4-3
9971 m42 mounts eu-west-1a/s4-4
9980   journal removal waiting i-000000000000013a1: s4: its new tasks must run for 60 seconds
10047   journal removal done i-000000000000013a1: it is terminated: it is out of date
10047 terminating m19 of data
10047 Apiarist has terminated m19: CHOSEN
10055 remove the node of m19
10055   journal leave done i-000000000000013a1: its node is drained and removed
10055 m19 is off
10086   journal upgrade done cluster: all nodes are up to date
seed 2593991: bought-back/headroom at 4235: a node was removed at 4060, and now it grows from 5 to 7 for $123 a month: no room for its headroom without the surplus instances
# seed 2593991, shrunk for bought-back/headroom
cluster seed=2593991
group name=g0
group name=data max=7 headroom=3
service name=s0 replicas=2 cpu=1000
service name=s1 replicas=3 cpu=250 memory=1024
service name=s2 cpu=1500
service name=s3 replicas=7 cpu=1500 memory=2500
service name=s4 cpu=500 memory=512
service name=agent global cpu=100
scale at=1505 service=s4 to=2 when=paused
desired at=2923 group=data by=-2 when=paused
