title: Einen Node hinzufügen oder ersetzen
intro: PMX2 ist der letzte Node seines Clusters und betreibt VM 100 ohne HA. Der Ersatzserver PMX1 ist frisch installiert.
steps:
  join:
    title: Dem Cluster beitreten
    task: Lassen Sie PMX1 dem Cluster von PMX2 beitreten (192.0.2.12, root-Passwort „proxmox“). PMX1 verwendet 10.10.10.11 für Link 0 und 10.10.20.11 für Link 1.
    hints:
      - "Auf PMX1: `pvecm add 192.0.2.12 --link0 10.10.10.11 --link1 10.10.20.11`"
    done: PMX1 hat jetzt die Konfiguration des Clusters, aber weder einen Pool noch Daten der Gäste.
  pool:
    title: Den Pool anlegen
    task: Legen Sie auf PMX1 den Pool `tank` als Mirror aus `nvme0n1` und `nvme1n1` an. Fügen Sie keinen Storage hinzu, denn der Cluster hat für diesen Pool schon einen.
    hints:
      - "Auf PMX1: `zpool create -o ashift=12 tank mirror /dev/disk/by-id/nvme-A /dev/disk/by-id/nvme-B`"
  storage:
    title: Den Storage freigeben
    task: Der Storage `vmdata` ist auf PMX2 beschränkt. Geben Sie ihn für beide Nodes frei.
    warnings:
      old: Die neue Liste ersetzt die alte und muss deshalb auch PMX2 nennen.
    hints:
      - "Auf PMX2: `pvesm set vmdata --nodes PMX2,PMX1`"
  replicate:
    title: Die VM replizieren
    task: Legen Sie für VM 100 einen Replikationsjob mit dem Ziel PMX1 an und warten Sie seinen ersten Lauf ab.
    hints:
      - "Auf PMX2: `pvesr create-local-job 100-2 PMX1`"
    done: VM 100 kann jetzt auf beiden Nodes laufen. Um einen Ausfall zu überstehen, brauchen zwei Nodes noch ein QDevice.
names:
  node:
    label: Vorhandener Node
    hint: Ein Node unter Rechenzentrum → Cluster
  address:
    label: IP-Adresse des vorhandenen Nodes
    hint: Sein Wert „ip“ in der ersten Prüfung
  new:
    label: Neuer Node
    hint: Sein Name in seiner eigenen Weboberfläche
  link0:
    label: Seine Adresse für Link 0
    hint: Am neuen Node unter System → Netzwerk
  link1:
    label: Seine Adresse für Link 1
    hint: Am neuen Node unter System → Netzwerk
  port0:
    label: Schnittstelle des vorhandenen Nodes für Link 0
    hint: In der Liste oben die mit seiner „ring0_addr“
  port1:
    label: Schnittstelle des vorhandenen Nodes für Link 1
    hint: In der Liste oben die mit seiner „ring1_addr“
  storage:
    label: Storage
    hint: Sein Name in der Liste der Storages
  nodes:
    label: Seine bisherigen Nodes
    hint: Seine Zeile „nodes“, ohne entfernte Nodes
  pool:
    label: Pool
    hint: Zeile „pool“, bis zum ersten Schrägstrich
  dataset:
    label: Dataset
    hint: Die ganze Zeile „pool“
  disk1:
    label: Erste leere Disk
    hint: Die Seite „Disks“ zeigt die unbenutzten
  disk2:
    label: Zweite leere Disk
    hint: Ihr Name in der Liste oben
  job:
    label: Neuer Replikationsjob
    hint: Gast-ID, Bindestrich und eine freie Nummer
  rule:
    label: HA-Regel oder -Gruppe
    hint: Ihr Name in der Liste oben
  resources:
    label: Ressourcen dieser Regel
    hint: Ihre ganze Zeile „resources“, unverändert
  allowed:
    label: Ihre bisherigen Nodes
    hint: Ihre Zeile „nodes“
variants:
  ha-group:
    label: HA-Gruppe unter Proxmox VE 8.4
  one-link:
    label: Ein Corosync-Link
  two-guests:
    label: Gäste auf mehreren Nodes
  no-cluster:
    label: Einzelner Node ohne Cluster
  has-guests:
    label: Neuer Node, der Gäste hat
  loose-cable:
    label: Neuer Node mit gestörtem Link
  replacement:
    label: Defekter Node, der noch nicht entfernt ist
  shared-rule: { label: 'HA-Regel mit mehreren Gästen' }
  crossed-cables: { label: 'Neuer Node mit vertauschten Kabeln' }
  first-link-down: { label: 'Neuer Node ohne Link 0' }
  nested-dataset: { label: 'Storage auf einem Dataset im Pool' }
