title: Einen Ceph-Cluster aufbauen
intro: Sie legen Monitore, OSDs und einen Pool an und verfolgen das Ergebnis mit `ceph -s`.
onHardware: Dieselben Befehle, nach `pveceph install` auf jedem Node. Ein OSD löscht die Disk, die Sie nennen. Rechnen Sie mit einem eigenen Netz ab 10 Gbit/s und mit Enterprise-SSDs; mit Consumer-SSDs wird jeder synchrone Schreibzugriff zäh.
steps:
  monitors:
    title: Monitore anlegen
    task: Ceph ist installiert, aber nicht eingerichtet. Initialisieren Sie es auf PMX1 mit `pveceph init` für das Netz 10.10.20.0/24. Legen Sie dann auf jedem Node einen Monitor an.
    warnings:
      network: Ceph wurde für ein anderes Netz initialisiert. Setzen Sie den Schritt zurück und führen Sie `pveceph init --network 10.10.20.0/24` aus.
    hints:
      - "`pveceph init` läuft einmal für den ganzen Cluster, `pveceph mon create` auf jedem Node."
      - "Auf PMX1: `pveceph init --network NETZ`. Dann auf jedem Node: `pveceph mon create`"
    done: "Zwei der drei Monitore bilden eine Mehrheit. Speichern kann Ceph noch nichts: „OSD count 0“."
  disks:
    title: OSDs anlegen
    task: Legen Sie auf jedem Node mit `pveceph` ein OSD (Object Storage Daemon) auf `/dev/nvme0n1` an.
    warnings:
      first-disk: Das OSD von PMX1 liegt auf einer anderen Disk. Führen Sie dort `pveceph osd create /dev/nvme0n1` aus oder setzen Sie den Schritt zurück.
      second-disk: Das OSD von PMX2 liegt auf einer anderen Disk. Führen Sie dort `pveceph osd create /dev/nvme0n1` aus oder setzen Sie den Schritt zurück.
      third-disk: Das OSD von PMX3 liegt auf einer anderen Disk. Führen Sie dort `pveceph osd create /dev/nvme0n1` aus oder setzen Sie den Schritt zurück.
    hints:
      - Der Befehl wirkt nur auf dem lokalen Node. Sie brauchen ihn also dreimal.
      - "`pveceph osd create /dev/nvme0n1`"
    done: "`ceph osd tree` zeigt jetzt ein OSD pro Host. CRUSH verteilt die Kopien über diese Hosts."
  pool:
    title: Einen Pool anlegen
    task: Legen Sie mit `pveceph` den Pool vm_nvme an. Er soll drei Kopien halten und Schreibzugriffe annehmen, solange zwei verfügbar sind.
    warnings:
      other-size: Der Pool ist anders eingestellt. Korrigieren Sie das mit `pveceph pool set vm_nvme --size 3 --min_size 2`.
    hints:
      - Die beiden Zahlen heißen `size` und `min_size`.
      - "`pveceph pool create NAME --size 3 --min_size 2`"
    done: Alle Placement Groups sind active+clean. Ceph bestätigt einen Schreibzugriff erst, wenn drei Nodes ihn gespeichert haben.
mistake:
  title: Alle Disks in einem Node
  task: In PMX1 sind drei Disks frei, also entstehen dort drei OSDs. Drei OSDs, drei Kopien, das müsste passen.
  done: Der Pool nimmt kein Byte an. Zwei Kopien im selben Server wären mit ihm verloren, deshalb legt CRUSH dort nur eine ab, und eine ist weniger als `min_size`.
wayBack:
  title: Auf die Nodes verteilen
  task: Geben Sie PMX2 und PMX3 je ein OSD. Mehr ist nicht zu tun.
  done: "Ceph verteilt von selbst neu. Planen Sie trotzdem gleich viel Platz je Node: Der kleinste bestimmt, was in drei Kopien passt."
