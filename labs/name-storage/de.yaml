title: Einen Storage für zwei Pools einrichten
intro: Damit ein Gast auf beiden Nodes laufen kann, müssen Pool und Storage auf beiden gleich heißen. Das richten Sie ein.
onHardware: "Die Befehle sind dieselben, nur heißen Ihre Disks anders: `ls -l /dev/disk/by-id`. Wer Proxmox VE auf ZFS installiert hat, findet auf beiden Nodes schon `rpool` und den Storage `local-zfs`; er erfüllt denselben Zweck."
steps:
  pool:
    title: Den zweiten Pool anlegen
    task: PMX1 hat schon den Pool tank. Legen Sie auf PMX2 einen gleichnamigen Mirror aus zwei freien Disks an, etwa nvme-A und nvme-B in `/dev/disk/by-id`.
    hints:
      - "`zpool status` auf PMX1 zeigt das Vorbild. Wechseln Sie für `zpool create` ins Terminal von PMX2: Auf PMX1 sind diese Disks schon belegt."
      - "Auf PMX2: `zpool create -o ashift=12 tank mirror /dev/disk/by-id/nvme-A /dev/disk/by-id/nvme-B`"
    warnings:
      first: Der Pool tank auf PMX1 fehlt oder ist nicht mehr ONLINE. Setzen Sie den Schritt zurück.
      other-name: Der Pool auf PMX2 heißt nicht tank. Benennen Sie ihn mit `zpool export NAME` und `zpool import NAME tank` um.
      stripe: Der Pool auf PMX2 hat keine Redundanz. Löschen Sie ihn dort mit `zpool destroy tank` und schreiben Sie beim Anlegen `mirror` vor die Disks.
    done: Die Pools sind voneinander unabhängig. Über den gemeinsamen Namen kann ein Storage-Eintrag beide ansprechen.
  storage:
    title: Den Storage eintragen
    task: Tragen Sie den Pool mit `pvesm add` als Storage vmdata vom Typ `zfspool` für beide Nodes ein.
    hints:
      - Die Storage-Konfiguration gilt clusterweit. Ein Befehl auf einem Node genügt.
      - "`pvesm add zfspool NAME --pool POOL --content images,rootdir --sparse 1 --nodes PMX1,PMX2`"
    warnings:
      other-type: vmdata ist kein `zfspool`-Storage für den Pool tank. Entfernen Sie den Eintrag mit `pvesm remove vmdata` und legen Sie ihn neu an.
      one-node: vmdata ist nicht auf beiden Nodes aktiv. `pvesm set vmdata --nodes PMX1,PMX2` gibt den Storage für beide frei.
    done: "`pvesm status` zeigt den Storage auf beiden Nodes als aktiv. Ein Gast findet `vmdata:vm-100-disk-0` auf jedem Node, auf den die Disk repliziert wurde."
mistake:
  title: Ein eigener Storage pro Node
  task: "Zwei Pools, also zwei Einträge: vmdata1 für PMX1, vmdata2 für PMX2. VM 100 bekommt ihre Disk auf vmdata1 und soll später umziehen."
  done: "„storage vmdata1 is not available on node PMX2“: Die VM kann weder umziehen noch repliziert werden. Auffallen würde es oft erst beim Ausfall."
wayBack:
  title: Auf einen Storage umstellen
  task: Legen Sie den gemeinsamen Eintrag an, und schieben Sie die Disk hinüber. Danach können die beiden anderen Einträge weg.
  done: "Jetzt zieht die VM um. Das Verschieben hat die ganze Disk kopiert, obwohl sie im selben Pool blieb: Bei großen VMs dauert das lange."
