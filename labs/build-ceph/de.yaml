title: Einen Ceph-Cluster aufbauen
intro: Ceph braucht Monitore, die den Überblick behalten, und OSDs, die die Daten speichern. Sie legen beides auf drei Nodes an und danach einen Pool für VM-Disks. `ceph -s` zeigt Ihren Fortschritt.
onHardware: Führen Sie zuerst auf jedem Node `pveceph install` aus. Beim Anlegen eines OSD wird die Disk gelöscht. Planen Sie ein eigenes Netz mit mindestens 10 Gbit/s und Enterprise-SSDs ein, denn Consumer-SSDs bremsen synchrone Schreibzugriffe. Legen Sie Ceph nicht in ein Corosync-Netz, wie es dieses Lab mangels eines weiteren tut.
steps:
  monitors:
    title: Monitore anlegen
    task: Konfigurieren Sie Ceph auf PMX1 mit dem Storage-Netz 10.10.20.0/24, das bei Ceph Public Network heißt. PMX1 hat darin die 10.10.20.11. Geben Sie dann jedem Node einen Monitor. Im Terminal beginnen Sie mit `pveceph init`.
    warnings:
      network: Ceph wurde für ein anderes Netz konfiguriert. Setzen Sie den Schritt zurück und wählen Sie 10.10.20.11/24 als Public Network, oder führen Sie `pveceph init --network 10.10.20.0/24` aus.
    hints:
      - Ceph konfigurieren Sie einmal für den ganzen Cluster, einen Monitor legen Sie für jeden Node an. Der Dialog legt den ersten Monitor gleich mit an, der Befehl nicht.
      - "Auf PMX1: `pveceph init --network NETZ`. Dann auf jedem Node: `pveceph mon create`"
    done: Zwei der drei Monitore bilden eine Mehrheit, einer darf also ausfallen. Speichern kann Ceph noch nichts und warnt deshalb „OSD count 0“.
  disks:
    title: OSDs anlegen
    task: Legen Sie auf jedem Node ein OSD auf `/dev/nvme0n1` an. Im Terminal verwenden Sie `pveceph`.
    warnings:
      first-disk: Das OSD von PMX1 liegt auf einer anderen Disk. Legen Sie dort auch eines auf `/dev/nvme0n1` an oder setzen Sie den Schritt zurück.
      second-disk: Das OSD von PMX2 liegt auf einer anderen Disk. Legen Sie dort auch eines auf `/dev/nvme0n1` an oder setzen Sie den Schritt zurück.
      third-disk: Das OSD von PMX3 liegt auf einer anderen Disk. Legen Sie dort auch eines auf `/dev/nvme0n1` an oder setzen Sie den Schritt zurück.
    hints:
      - Ein OSD entsteht auf dem Node, in dem die Disk steckt. Wiederholen Sie das also für jeden der drei Nodes.
      - "`pveceph osd create /dev/nvme0n1`"
    done: "`ceph osd tree` zeigt jetzt auf jedem Node ein OSD. Ceph kann also jede Kopie auf einen anderen Node legen. Außerdem hat es `.mgr` für seine eigenen Verwaltungsdaten angelegt."
  pool:
    title: Einen Pool anlegen
    task: VM-Disks liegen in einem Ceph-Pool, der die Zahl der Kopien festlegt. Legen Sie den Pool vm_nvme an. Er soll drei Kopien halten und Schreibzugriffe annehmen, solange zwei verfügbar sind. Im Terminal verwenden Sie `pveceph`.
    warnings:
      other-size: Der Pool ist anders eingestellt. Bearbeiten Sie ihn und setzen Sie „Größe“ auf 3 und „Min. Größe“ auf 2, oder führen Sie `pveceph pool set vm_nvme --size 3 --min_size 2` aus.
    hints:
      - Die beiden Zahlen heißen „Größe“ (`size`) und „Min. Größe“ (`min_size`).
      - "`pveceph pool create NAME --size 3 --min_size 2`"
    done: Alle Placement Groups sind „active+clean“, also nutzbar und mit allen Kopien vorhanden. Ceph bestätigt einen Schreibzugriff erst, wenn drei Nodes ihn gespeichert haben.
mistake:
  title: Alle Disks in einem Node
  task: In PMX1 sind drei Disks frei, also legt jemand alle drei OSDs dort an.
  done: Der Pool nimmt keine Daten an. Ceph legt pro Node nur eine Kopie ab, und das ist weniger, als `min_size` verlangt.
wayBack:
  title: Auf die Nodes verteilen
  task: Geben Sie PMX2 und PMX3 je ein OSD. Mehr ist nicht zu tun.
  done: Ceph legt die fehlenden Kopien von selbst an. Geben Sie jedem Node gleich viel Platz, denn der kleinste begrenzt den Pool.
