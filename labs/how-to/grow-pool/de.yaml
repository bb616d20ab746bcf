title: Einen Pool vergrößern
intro: Die Pools `tank` und `archive` auf PMX1 brauchen mehr Platz. Drei neue Disks sind eingebaut, `ata-SSD960-104` bis `ata-SSD960-106`.
steps:
  check:
    title: Den Aufbau lesen
    task: Sehen Sie sich Größe und vdevs beider Pools auf PMX1 an.
    hints:
      - "Auf PMX1: `zpool list -o name,size,cap,health`, dann `zpool status`"
    questions:
      vdev:
        question: Aus welcher Art von vdev besteht `tank`?
        options:
          mirror: Aus einem Spiegel
          raidz: Aus einem RAIDZ1
          single: Aus einer einzelnen Disk
        why: Seine Disks stehen unter `mirror-0`. Ein solcher Pool wächst um einen weiteren Spiegel.
  mirror:
    title: Einen Spiegel hinzufügen
    task: Fügen Sie `ata-SSD960-104` und `ata-SSD960-105` als zweiten Spiegel zu `tank` hinzu. Probieren Sie `zpool add` zuerst mit `-n` aus.
    warnings:
      stripe: "`tank` hängt jetzt von einer einzelnen Disk ab. Entfernen Sie sie mit `zpool remove` oder setzen Sie den Schritt zurück."
    hints:
      - Vor den beiden Disks muss das Wort `mirror` stehen.
      - "Auf PMX1: `zpool add -n tank mirror ata-SSD960-104 ata-SSD960-105`, dann `zpool add tank mirror ata-SSD960-104 ata-SSD960-105`"
    done: Der neue Platz steht sofort bereit. Vorhandene Daten bleiben auf dem ersten Spiegel.
  raidz:
    title: Ein RAIDZ verbreitern
    task: Hängen Sie `ata-SSD960-106` mit `zpool attach` an das vdev `raidz1-0` von `archive` an.
    warnings:
      single: "`archive` hängt jetzt von einer einzelnen Disk ab, und ein Pool mit RAIDZ gibt sie nicht wieder her. Setzen Sie den Schritt zurück."
    hints:
      - "Auf PMX1: `zpool attach -w archive raidz1-0 ata-SSD960-106`, dann `zpool list -o name,size,cap,health`"
    done: Das vdev hat vier Disks und übersteht weiterhin den Ausfall einer davon.
names:
  node:
    label: Node des Pools
    hint: Wie im Baum der Weboberfläche
  pool:
    label: Pool
    hint: Auf der Seite Disks → ZFS des Nodes
  new:
    label: Neue Disk
    hint: Ihr Name in /dev/disk/by-id
  second:
    label: Zweite neue Disk
    hint: Ihr Name in /dev/disk/by-id
  vdev:
    label: RAIDZ-vdev
    hint: Sein Name im Pool-Status
  single:
    label: Einzelne Disk des Pools
    hint: Ihr Name laut `zpool status`
variants:
  zfs-root: { label: Der Boot-Pool bei Root auf ZFS }
  raidz: { label: RAIDZ }
  older-raidz: { label: RAIDZ aus einer älteren Version }
  refused-attach: { label: Eine von einem älteren RAIDZ abgelehnte Disk }
  raidz-8-4: { label: Verbreitern eines RAIDZ unter 8.4 }
  raidz2-named-rpool: { label: RAIDZ2 aus ganzen Disks namens rpool }
  used-disk: { label: 'Neue Disk, die nicht leer ist' }
  raidz-and-single-disk: { label: Eine einzelne Disk neben einem RAIDZ }
  single-disk: { label: Zusätzliche Disks für einen Pool ohne Redundanz }
  no-bay: { label: Weder freier Schacht noch Hot-Swap }
  degraded: { label: Beeinträchtigter Pool }
