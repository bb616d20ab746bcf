qm config {pmx1} | grep '^tags:.*quorate-lab' && tc qdisc add dev tap{pmx1}i1 root netem delay 50ms
qm config {pmx1} | grep '^tags:.*quorate-lab' && tc qdisc del dev tap{pmx1}i1 root
