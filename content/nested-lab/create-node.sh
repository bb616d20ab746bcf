(
  set -e
  for id in {pmx1} {pmx2}; do pvesh get /cluster/nextid --vmid $id; done
  n=1
  for id in {pmx1} {pmx2}; do
    qm create $id --name PMX$n --tags quorate-lab --ostype l26 \
      --cores 4 --cpu host --memory 8192 --scsihw virtio-scsi-single \
      --scsi0 {storage}:32 --scsi1 {storage}:32 --scsi2 {storage}:32 \
      --net0 virtio=BC:24:11:00:00:1$n,bridge={lan} \
      --net1 virtio,bridge={link0} --net2 virtio,bridge={link1} \
      --ide2 local:iso/pmx$n.iso,media=cdrom --boot 'order=scsi0;ide2'
    qm start $id
    n=$((n + 1))
  done
)
