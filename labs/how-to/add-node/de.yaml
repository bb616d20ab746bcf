title: Einen Node hinzufügen oder ersetzen
intro: PMX1 ist der letzte Node seines Clusters und betreibt VM 100 ohne HA. Der Ersatzserver PMX2 ist frisch installiert.
steps:
  join:
    title: Dem Cluster beitreten
    task: Lassen Sie PMX2 dem Cluster von PMX1 beitreten (192.0.2.11, root-Passwort „proxmox“). PMX2 verwendet 10.10.10.12 für Link 0 und 10.10.20.12 für Link 1.
    hints:
      - "Auf PMX2: `pvecm add 192.0.2.11 --link0 10.10.10.12 --link1 10.10.20.12`"
    done: PMX2 hat jetzt die Konfiguration des Clusters, aber weder einen Pool noch Daten der Gäste.
  pool:
    title: Den Pool anlegen
    task: Legen Sie auf PMX2 den Pool `tank` als Mirror aus `nvme0n1` und `nvme1n1` an. Fügen Sie keinen Storage hinzu, denn der Cluster hat für diesen Pool schon einen.
    hints:
      - "Auf PMX2: `zpool create -o ashift=12 tank mirror /dev/disk/by-id/nvme-A /dev/disk/by-id/nvme-B`"
  storage:
    title: Den Storage freigeben
    task: Der Storage `vmdata` ist auf PMX1 beschränkt. Geben Sie ihn für beide Nodes frei.
    warnings:
      old: Die neue Liste ersetzt die alte und muss deshalb auch PMX1 nennen.
    hints:
      - "Auf PMX1: `pvesm set vmdata --nodes PMX1,PMX2`"
  replicate:
    title: Die VM replizieren
    task: Legen Sie für VM 100 einen Replikationsjob mit dem Ziel PMX2 an und warten Sie seinen ersten Lauf ab.
    hints:
      - "Auf PMX1: `pvesr create-local-job 100-2 PMX2`"
    done: VM 100 kann jetzt auf beiden Nodes laufen. Um einen Ausfall zu überstehen, brauchen zwei Nodes noch ein QDevice.
names:
  node:
    label: Vorhandener Node
    hint: Ein beliebiger Node unter Rechenzentrum → Cluster
  address:
    label: IP-Adresse des vorhandenen Nodes
    hint: Der Wert „ip“ in der ersten Prüfung
  new:
    label: Neuer Node
    hint: Sein Name in seiner eigenen Weboberfläche
  link0:
    label: Neue Adresse für Link 0
    hint: Auf dem neuen Node unter System → Netzwerk
  link1:
    label: Neue Adresse für Link 1
    hint: Auf derselben Seite; nur bei zwei Links
  storage:
    label: Storage
    hint: Sein Name aus der Liste in Schritt 3
  nodes:
    label: Bisherige Nodes des Storage
    hint: Die Zeile „nodes“ in Schritt 3, ohne entfernte Nodes
  pool:
    label: Pool
    hint: Die Zeile „pool“ in Schritt 3, bis zum ersten Schrägstrich
  disk1:
    label: Erste leere Disk
    hint: Der Name aus Schritt 3; die Seite „Disks“ zeigt die unbenutzten
  disk2:
    label: Zweite leere Disk
    hint: Der Name aus Schritt 3
  job:
    label: Neuer Replikationsjob
    hint: Die ID des Gasts aus Schritt 3, ein Bindestrich und eine noch freie Jobnummer
  rule:
    label: HA-Regel oder -Gruppe
    hint: Der Name aus der Liste in Schritt 4
  allowed:
    label: Bisherige Nodes der Regel
    hint: Die Zeile „nodes“ in Schritt 4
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
