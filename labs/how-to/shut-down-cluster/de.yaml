title: Den Cluster herunterfahren und starten
intro: Für Elektroarbeiten wird der Strom von PMX1 und PMX2 abgeschaltet. HA verwaltet VM 100 auf PMX1 und soll weder sie verschieben noch einen Node zurücksetzen.
steps:
  guests:
    title: Den Gast herunterfahren
    task: Fahren Sie VM 100 herunter und warten Sie, bis sie aus ist.
    hints:
      - "Auf PMX1: `qm shutdown 100`"
    done: HA lässt die VM jetzt aus, würde sie aber noch einem anderen Node zuweisen, wenn PMX1 fehlt.
  freeze:
    title: Die HA-Dienste stoppen
    task: Stoppen Sie `pve-ha-lrm` auf beiden Nodes. Sobald HA die VM als `freeze` führt, stoppen Sie auf beiden `pve-ha-crm`.
    hints:
      - "Auf PMX1: `systemctl stop pve-ha-lrm`. Auf PMX2: `systemctl stop pve-ha-lrm`. Dann auf PMX1: `ha-manager status` und `systemctl stop pve-ha-crm`. Auf PMX2: `systemctl stop pve-ha-crm`"
    done: Die Watchdogs sind freigegeben. Ein eingefrorener Gast wartet auf seinen eigenen Node.
  nodes:
    title: Die Nodes herunterfahren
    task: Fahren Sie PMX2 und danach PMX1 herunter.
    hints:
      - "Auf PMX2: `poweroff`. Dann auf PMX1: `poweroff`"
    done: Die Elektroarbeiten können beginnen.
  start:
    title: Den Cluster starten
    task: Schalten Sie beide Nodes ein und lassen Sie die Zeit laufen, bis sie wieder im Cluster sind. Starten Sie dann VM 100.
    hints:
      - "Auf PMX1: `qm start 100`"
    done: Die HA-Dienste sind beim Booten gestartet, und die VM läuft wieder auf ihrem eigenen Node.
names:
  node:
    label: Node für die Befehle
    hint: Beliebig; bei einem Gast dessen Node
  guest:
    label: Gast-ID
    hint: Nacheinander jede VMID Ihrer Liste
variants:
  policy-migrate: { label: Die Shutdown-Policy „migrate“ }
  more-guests: { label: Mehrere laufende und gestoppte Gäste }
  qdevice-down: { label: Ein ausgefallenes QDevice }
  no-quorum: { label: Ein Cluster ohne Quorum }
  ceph: { label: Ceph }
  ceph-degraded: { label: Ceph mit einer ausgefallenen Disk }
