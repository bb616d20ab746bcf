qm config {pmx1} | grep '^tags:.*quorate-lab' && ip link set tap{pmx1}i1 down
qm config {pmx1} | grep '^tags:.*quorate-lab' && ip link set tap{pmx1}i1 up
