# What a guide can ask its reader. docs/authoring/how-to.md describes the fields.
type:
  label: { de: Art des Gasts, en: Guest type }
  isShared: true
  options:
    - { id: vm, label: { de: VM, en: VM } }
    - { id: ct, facts: [container], label: { de: Container, en: Container } }

release:
  label: { de: Welche Version von Proxmox VE läuft?, en: Which version of Proxmox VE do you run? }
  hint: { de: Sie steht oben links in der Weboberfläche., en: The web interface shows it at the top left. }
  isShared: true
  options:
    - { id: '9.2', facts: [can-disarm], label: { de: 9.2 oder neuer, en: 9.2 or newer } }
    - { id: '9.0', label: { de: 9.0 oder 9.1, en: 9.0 or 9.1 } }
    - { id: '8', facts: [has-groups], label: { de: 8 oder älter, en: 8 or older } }

size:
  label: { de: Wie viele Nodes hat der Cluster?, en: How many nodes does the cluster have? }
  hint: { de: Ausgefallene zählen mit., en: Count those that are down too. }
  isShared: true
  options:
    - id: '1'
      facts: [one-node]
      label: { de: Einen, en: One }
      says: { de: Der Cluster hat einen Node., en: The cluster has one node. }
    - id: '2'
      facts: [two-nodes]
      label: { de: Zwei, en: Two }
      says: { de: Der Cluster hat zwei Nodes., en: The cluster has two nodes. }
    - id: '3'
      facts: [three-nodes]
      label: { de: Drei oder mehr, en: Three or more }
      says: { de: Der Cluster hat drei oder mehr Nodes., en: The cluster has three or more nodes. }

qdevice:
  label: { de: Hat der Cluster ein QDevice?, en: Does the cluster have a QDevice? }
  hint:
    de: Dann nennt `pvecm status` in der letzten Zeile `Qdevice`. Ein Rest mit `(votes 0)` zählt nicht.
    en: If it does, the last line of `pvecm status` names `Qdevice`. A leftover with `(votes 0)` does not count.
  isShared: true
  options:
    - id: 'yes'
      facts: [qdevice]
      label: { de: Mit QDevice, en: With a QDevice }
      says: { de: Der Cluster hat ein QDevice., en: The cluster has a QDevice. }
    - id: 'no'
      label: { de: Ohne QDevice, en: Without a QDevice }
      says: { de: Der Cluster hat kein QDevice., en: The cluster has no QDevice. }

ceph:
  label: { de: Läuft Ceph auf den Nodes dieses Clusters?, en: Does Ceph run on the nodes of this cluster? }
  isShared: true
  options:
    - id: 'yes'
      facts: [ceph]
      label: { de: Mit Ceph, en: With Ceph }
      says: { de: Auf den Nodes läuft Ceph., en: Ceph runs on the nodes. }
    - id: 'no'
      label: { de: Ohne Ceph, en: Without Ceph }
      says: { de: Auf den Nodes läuft kein Ceph., en: Ceph does not run on the nodes. }

quorum:
  label: { de: Hat der laufende Node Quorum?, en: Does the running node have quorum? }
  options:
    - id: 'yes'
      label: { de: 'Quorate: Ja (Yes)', en: 'Quorate: Yes' }
      says: { de: Der laufende Node hat Quorum., en: The running node has quorum. }
    - id: 'no'
      facts: [no-quorum]
      label: { de: 'Quorate: Nein (No)', en: 'Quorate: No' }
      says: { de: Der laufende Node hat kein Quorum., en: The running node has no quorum. }

# A guide answers the next three from its signs.
ha:
  label: { de: Was zeigt HA für den Gast?, en: What does HA show for the guest? }
  options:
    - id: 'yes'
      facts: [ha-guest]
      label:
        de: '`started`, `fence` oder `recovery`, auf dem ausgefallenen Node'
        en: '`started`, `fence` or `recovery`, on the failed node'
      says: { de: HA verwaltet den Gast., en: HA manages the guest. }
    - id: moved
      facts: [ha-guest, ha-moved]
      label: { de: '`started`, auf einem anderen Node', en: '`started`, on another node' }
      says: { de: HA hat den Gast schon verschoben., en: HA has already moved the guest. }
    - id: stopped
      facts: [ha-guest, ha-stopped]
      label: { de: '`stopped`', en: '`stopped`' }
      says: { de: HA führt den Gast als gestoppt., en: HA lists the guest as stopped. }
    - id: error
      facts: [ha-guest, ha-error]
      label: { de: '`error`', en: '`error`' }
      says: { de: HA konnte den Gast nicht starten., en: HA could not start the guest. }
    - id: 'no'
      label:
        de: Er fehlt in der Liste oder ist `ignored`, `disabled` oder `freeze`
        en: It is not listed, or is `ignored`, `disabled` or `freeze`
      says: { de: HA kümmert sich nicht um den Gast., en: HA does not look after the guest. }

member:
  label: { de: Ist der Node noch im Cluster?, en: Is the node still in the cluster? }
  options:
    - id: 'no'
      label: { de: 'Nein: rotes Kreuz oder nicht gelistet', en: 'No: red cross, or not listed' }
      says: { de: Der Node fehlt im Cluster., en: The node is missing from the cluster. }
    - id: 'yes'
      facts: [member]
      label: { de: 'Ja: grüner Haken oder gelistet', en: 'Yes: green tick, or listed' }
      says: { de: Der Node ist noch im Cluster., en: The node is still in the cluster. }

lan:
  label: { de: Antwortet der Node im LAN?, en: Does the node answer on the LAN? }
  options:
    - id: 'yes'
      label: { de: Er antwortet, en: It answers }
      says: { de: Der Node antwortet im LAN., en: The node answers on the LAN. }
    - id: 'no'
      facts: [lan-down]
      label: { de: Er antwortet nicht, en: It does not answer }
      says: { de: Der Node antwortet nicht im LAN., en: The node does not answer on the LAN. }

# The questions below are about one task, so the variants of the matrix answer them with `given`.
power:
  label: { de: Ist der Node wirklich aus?, en: Is the node really off? }
  options:
    - id: 'off'
      label: { de: Er ist aus, en: It is off }
      says: { de: Der Node ist aus., en: The node is off. }
    - id: runs
      facts: [node-runs]
      label: { de: Er läuft, en: It is running }
      says: { de: Der Node läuft., en: The node is running. }
    - id: unknown
      facts: [power-unknown]
      label: { de: 'Ich weiß es nicht, oder er hängt', en: 'I cannot tell, or it hangs' }
      says: { de: Der Node läuft vielleicht noch., en: The node may still be running. }

rescue:
  label: { de: Brauchen Sie die Daten seit der letzten Replikation?, en: Do you need the data since the last replication? }
  options:
    - id: 'no'
      facts: [discard]
      label: { de: 'Nein, bei keinem Gast', en: 'No, for none of the guests' }
      says: { de: Sie brauchen die letzten Daten nicht., en: You do not need the latest data. }
    - id: 'yes'
      label: { de: 'Ja, oder ich weiß es noch nicht', en: 'Yes, or I do not know yet' }
      says: { de: Sie behalten die letzten Daten., en: You keep the latest data. }

system:
  label: { de: Aus welcher Art von Gast retten Sie Dateien?, en: What kind of guest do you rescue files from? }
  options:
    - { id: windows, facts: [windows], label: { de: Windows-VM, en: Windows VM } }
    - { id: linux, facts: [linux], label: { de: Linux-VM, en: Linux VM } }
    - { id: container, label: { de: Container, en: Container } }

ports:
  label: { de: Wie viele Netzwerk-Ports hat jeder Server?, en: How many network ports does each server have? }
  options:
    - id: '5'
      facts: [copy-port]
      label: { de: Fünf oder mehr, en: Five or more }
      says: { de: Jeder Server hat mindestens fünf Ports., en: Each server has at least five ports. }
    - id: '4'
      label: { de: Vier, en: Four }
      says: { de: Jeder Server hat vier Ports., en: Each server has four ports. }
    - id: '2'
      facts: [two-ports]
      label: { de: Zwei oder drei, en: Two or three }
      says: { de: Jeder Server hat zwei oder drei Ports., en: Each server has two or three ports. }

bay:
  label: { de: Ist ein Schacht für die neue Disk frei?, en: Is a bay free for the new disk? }
  isShared: true
  options:
    - { id: free, label: { de: Einer ist frei, en: One is free } }
    - { id: none, facts: [no-bay], label: { de: Keiner ist frei, en: None is free } }

restore:
  label: { de: Was möchten Sie tun?, en: What do you want to do? }
  options:
    - { id: 'no', facts: [backup-only], label: { de: Nur sichern, en: Only back up } }
    - { id: here, label: { de: Wiederherstellen, en: Restore on its node } }
    - { id: lost, facts: [node-lost], label: { de: Nach Node-Ausfall retten, en: Restore after node loss } }

growth:
  label: { de: Wie soll der Pool wachsen?, en: How should the pool grow? }
  options:
    - { id: add, label: { de: Disks hinzufügen, en: Add disks } }
    - { id: swap, facts: [swap], label: { de: Gegen größere tauschen, en: Swap to larger disks } }

full:
  label: { de: Was ist voll?, en: What is full? }
  options:
    - { id: data, label: { de: Ein Daten-Pool, en: A data pool } }
    - { id: system, facts: [system-full], label: { de: rpool oder die System-Disk, en: rpool or the system disk } }
