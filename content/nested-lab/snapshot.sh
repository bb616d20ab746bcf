(
  set -e
  for id in {pmx1} {pmx2}; do
    qm config $id | grep '^tags:.*quorate-lab' || { echo "$id is not a lab VM"; exit 1; }
  done
  for id in {pmx1} {pmx2}; do qm shutdown $id; done
  for id in {pmx1} {pmx2}; do qm snapshot $id fresh; done
  for id in {pmx1} {pmx2}; do qm start $id; done
)
