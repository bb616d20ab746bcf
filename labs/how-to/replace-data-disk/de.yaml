title: Eine Daten-Disk tauschen
intro: PMX1 meldet, dass sein Pool `tank` beeinträchtigt ist. Eine neue Disk mit der Seriennummer SSD960-103 steckt bereits in einem freien Schacht.
steps:
  check:
    title: Die Disk bestimmen
    task: Finden Sie heraus, welche Disk von `tank` auf PMX1 ausgefallen ist.
    hints:
      - Der Status des Pools nennt jede Disk mit Modell und Seriennummer.
      - "Auf PMX1: `zpool status tank`, `smartctl -H /dev/disk/by-id/ata-SSD960-102`, dann `lsblk -d -o NAME,SIZE,SERIAL`"
    questions:
      serial:
        question: Welche Seriennummer hat die ausgefallene Disk?
        options:
          first: SSD960-101
          second: SSD960-102
          third: SSD960-103
        why: ZFS führt diese Disk als `FAULTED`. Die andere enthält jetzt die einzige Kopie der Daten.
  replace:
    title: Die Disk ersetzen
    task: Ersetzen Sie die ausgefallene Disk mit `zpool replace` durch `/dev/disk/by-id/ata-SSD960-103` und warten Sie das Resilver ab.
    warnings:
      added: Sie haben die Disk als eigenes vdev ohne Redundanz hinzugefügt. Entfernen Sie es mit `zpool remove` oder setzen Sie den Schritt zurück.
    hints:
      - "`zpool replace` erwartet den Pool, die alte und die neue Disk."
      - "Auf PMX1: `zpool replace tank ata-SSD960-102 /dev/disk/by-id/ata-SSD960-103`, dann `zpool wait -t resilver tank`"
    done: ZFS hat die Daten auf die neue Disk kopiert und die alte aus dem Pool genommen.
  verify:
    title: Den Pool kontrollieren
    task: Prüfen Sie `tank` mit `zpool scrub` und lesen Sie das Ergebnis.
    hints:
      - "Auf PMX1: `zpool scrub -w tank`, dann `zpool status tank`"
    done: Jeder Block auf beiden Disks passt zu seiner Prüfsumme.
names:
  node:
    label: Node des Pools
    hint: Wie im Baum der Weboberfläche
  pool:
    label: Pool
    hint: Auf der Seite Disks → ZFS des Nodes
  old:
    label: Alte Disk
    hint: Name oder lange Nummer laut `zpool status`, ohne das `-part1` oder die `1`, die die Weboberfläche anhängt
  new:
    label: Neue Disk
    hint: Ihr Name in /dev/disk/by-id
  oldDevice:
    label: Gerätename der alten Disk
    hint: Ohne /dev/, wie in der Spalte NAME oben
  guest:
    label: Gast-ID
    hint: Ein Gast nach dem anderen
  stopped:
    label: ID des gestoppten Gasts
  ct:
    label: Container-ID
    hint: Ein Container nach dem anderen
  replica:
    label: Ziel-Node
    hint: Der Node mit dem Replikat des Gasts
  state:
    label: Notierter Status
    hint: Entweder started oder stopped
variants:
  no-hot-swap: { label: 'Kein Hot-Swap, zwei Nodes ohne QDevice' }
  zfs-root: { label: Der Boot-Pool bei Root auf ZFS }
  no-bay: { label: Kein freier Schacht }
  vanished: { label: 'Tote Disk, die nicht mehr aufgeführt wird' }
  resilver-running: { label: 'Resilver, das noch läuft' }
  used-disk: { label: 'Neue Disk, die nicht leer ist' }
  single-disk: { label: Pool ohne Redundanz }
  single-disk-no-bay: { label: Weder Redundanz noch freier Schacht }
  raidz2-named-rpool: { label: RAIDZ2 aus ganzen Disks namens rpool }
  reseated: { label: 'Disk, die nur locker saß' }
  faulted-cable: { label: 'Disk, die wegen ihres Kabels FAULTED ist' }
  hot-spare: { label: Eingesprungenes Hot Spare }
  lvm-disk: { label: Eine defekte Disk mit LVM }
  suspended: { label: 'Pool, dem zu viele Disks fehlen' }
