qm config {pmx1} | grep '^tags:.*quorate-lab' && qm set {pmx1} --delete scsi2
qm config {pmx1} | grep '^tags:.*quorate-lab' && qm set {pmx1} --scsi2 {storage}:vm-{pmx1}-disk-2
