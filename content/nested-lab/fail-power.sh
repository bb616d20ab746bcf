qm config {pmx1} | grep '^tags:.*quorate-lab' && qm stop {pmx1}
qm config {pmx1} | grep '^tags:.*quorate-lab' && qm start {pmx1}
