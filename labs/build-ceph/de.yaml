title: Einen Ceph-Cluster aufbauen
intro: Sie legen Monitore, OSDs und einen Pool an und verfolgen das Ergebnis im Status von Ceph (`ceph -s`).
onHardware: Dieselben Befehle, nach `pveceph install` auf jedem Node. Ein OSD löscht die Disk, die Sie nennen. Rechnen Sie mit einem eigenen Netz ab 10 Gbit/s und mit Enterprise-SSDs; mit Consumer-SSDs wird jeder synchrone Schreibzugriff zäh.
steps:
  monitors:
    title: Monitore anlegen
    task: Ceph ist installiert, aber nicht eingerichtet. Konfigurieren Sie es auf PMX1 mit dem Public Network 10.10.20.0/24, in dem PMX1 die 10.10.20.11 hat. Geben Sie dann jedem Node einen Monitor. Im Terminal beginnen Sie mit `pveceph init`.
    warnings:
      network: Ceph wurde für ein anderes Netz konfiguriert. Setzen Sie den Schritt zurück und wählen Sie 10.10.20.11/24 als Public Network, oder führen Sie `pveceph init --network 10.10.20.0/24` aus.
    hints:
      - Ceph konfigurieren Sie einmal für den ganzen Cluster, einen Monitor legen Sie für jeden Node an. Der Dialog legt den ersten Monitor gleich mit an, der Befehl nicht.
      - "Auf PMX1: `pveceph init --network NETZ`. Dann auf jedem Node: `pveceph mon create`"
    done: "Zwei der drei Monitore bilden eine Mehrheit. Speichern kann Ceph noch nichts: „OSD count 0“."
  disks:
    title: OSDs anlegen
    task: Legen Sie auf jedem Node ein OSD (Object Storage Daemon) auf `/dev/nvme0n1` an. Im Terminal verwenden Sie `pveceph`.
    warnings:
      first-disk: Das OSD von PMX1 liegt auf einer anderen Disk. Legen Sie dort auch eines auf `/dev/nvme0n1` an oder setzen Sie den Schritt zurück.
      second-disk: Das OSD von PMX2 liegt auf einer anderen Disk. Legen Sie dort auch eines auf `/dev/nvme0n1` an oder setzen Sie den Schritt zurück.
      third-disk: Das OSD von PMX3 liegt auf einer anderen Disk. Legen Sie dort auch eines auf `/dev/nvme0n1` an oder setzen Sie den Schritt zurück.
    hints:
      - Ein OSD entsteht auf dem Node, in dem die Disk steckt. Wiederholen Sie das also für jeden der drei Nodes.
      - "`pveceph osd create /dev/nvme0n1`"
    done: Der OSD-Baum (`ceph osd tree`) zeigt jetzt ein OSD pro Host. CRUSH verteilt die Kopien über diese Hosts. Mit dem dritten OSD hat Ceph den Pool `.mgr` für eigene Daten angelegt.
  pool:
    title: Einen Pool anlegen
    task: Legen Sie den Ceph-Pool vm_nvme an. Er soll drei Kopien halten und Schreibzugriffe annehmen, solange zwei verfügbar sind. Im Terminal verwenden Sie `pveceph`.
    warnings:
      other-size: Der Pool ist anders eingestellt. Bearbeiten Sie ihn und setzen Sie „Größe“ auf 3 und „Min. Größe“ auf 2, oder führen Sie `pveceph pool set vm_nvme --size 3 --min_size 2` aus.
    hints:
      - Die beiden Zahlen heißen „Größe“ (`size`) und „Min. Größe“ (`min_size`).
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
