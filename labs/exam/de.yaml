title: Dual-Node-Cluster aufbauen und testen
intro: Das Management-Netz ist `192.0.2.0/24`, die Corosync-Netze sind `10.10.10.0/24` und `10.10.20.0/24`. Die Adressen von PMX1 enden auf `.11`, die von PMX2 auf `.12`. Der Host `zeuge` hat `192.0.2.20`. Für den Pool eignen sich die Disks `/dev/nvme0n1` und `/dev/nvme1n1`; in `/dev/disk/by-id` heißen sie `nvme-A` und `nvme-B`. Das root-Passwort ist `proxmox`.
steps:
  cluster:
    title: Cluster mit zwei Corosync-Links
    task: PMX1 und PMX2 bilden den Cluster `{cluster}` mit zwei verbundenen Corosync-Links.
  qdevice:
    title: QDevice als dritte Stimme
    task: Ein QDevice auf `zeuge` liefert die dritte Stimme.
  pools:
    title: ZFS-Mirror auf beiden Nodes
    task: Beide Nodes haben einen intakten Mirror-Pool `{pool}`.
  storage:
    title: ZFS-Pool als Storage
    task: Der Pool ist auf beiden als Storage `{storage}` aktiv.
  vm:
    title: VM auf ZFS
    task: VM {vmid} ist gebootet und hat ihre Disk auf `{storage}`.
  replication:
    title: Replikation nach Zeitplan
    task: Die VM wird mindestens alle {minutes} Minuten erfolgreich repliziert.
  ha:
    title: VM als HA-Ressource
    task: HA verwaltet die VM im Zustand `started`.
  failover:
    title: Failover nach Stromausfall
    task: Ein Failover nach einem Stromausfall ist geglückt. Der ausgefallene Node war nicht HA-Master.
  master-failover:
    title: Failover des HA-Masters
    task: Ein Failover nach einem Stromausfall ist geglückt. Der ausgefallene Node war HA-Master.
  rescue:
    title: Rettung nicht replizierter Daten
    task: Der ausgefallene Node ist zurück, und die nicht replizierten Daten eines Failovers liegen in einem eigenen Dataset in `{pool}`.
