title: Einen Dual-Node-Cluster aufbauen
intro: "Jetzt richten Sie alles selbst ein: Aus zwei neuen Nodes und einem kleinen Debian-Host bauen Sie einen Cluster, der einen Stromausfall übersteht. Im Simulator lautet das root-Passwort „proxmox“."
afterFirstHour: In „Cluster aufbauen“ wurden Sie schon durch diese Einrichtung geführt. Hier arbeiten Sie selbstständig und legen zusätzlich einen zweiten Corosync-Link, den ersten Pool, den Storage und die VM an.
onHardware: Lösen Sie dieselben Aufgaben auf Ihren eigenen Rechnern und lassen Sie sie anhand der Ausgabe eines Befehls prüfen.
steps:
  cluster:
    title: Den Cluster bilden
    task: Legen Sie auf {first} einen Cluster mit zwei Corosync-Links an und nehmen Sie {second} auf. Im Kurs hat der erste Node die Adresse 192.0.2.11 und die Links 10.10.10.11 und 10.10.20.11. Beim zweiten enden sie auf 12.
    warnings:
      one-link: Der Cluster hat nur einen Corosync-Link. Für einen zweiten geben Sie in `/etc/pve/corosync.conf` jedem Node eine `ring1_addr` und erhöhen `config_version`.
      mismatch: Die beiden Adressen eines Links liegen in verschiedenen Netzen, deshalb verbindet er sich nicht. Setzen Sie den Schritt zurück und nehmen Sie für jede Link-Nummer auf beiden Nodes dasselbe Netz.
    hints:
      - "Auf {first}: `pvecm create NAME --link0 ADRESSE --link1 ADRESSE`. Auf {second}: `pvecm add ADRESSE --link0 ADRESSE --link1 ADRESSE`. Sind schon beide im Cluster, prüfen Sie, ob sie laufen und einander erreichen."
    done: Der Cluster hat zwei Stimmen und braucht beide.
  qdevice:
    title: Die dritte Stimme hinzufügen
    task: Richten Sie einen Host außerhalb des Clusters als QDevice ein. Im Kurs ist das zeuge (192.0.2.20).
    warnings:
      silent: Das QDevice ist eingerichtet, gibt aber keine Stimme. Bleibt das so, prüfen Sie, ob `corosync-qnetd` auf {qdevice} und `corosync-qdevice` auf beiden Nodes läuft und ob der TCP-Port 5403 offen ist.
      aborted: Die Einrichtung ist mittendrin abgebrochen. Installieren Sie `corosync-qdevice` auf beiden Nodes und wiederholen Sie sie mit `--force`.
    hints:
      - "Auf dem QDevice-Host: `apt install -y corosync-qnetd`. Auf beiden Nodes: `apt install -y corosync-qdevice`. Dann auf {first}: `pvecm qdevice setup ADRESSE`"
    done: Zwei von drei Stimmen genügen. Einer der drei Rechner darf also ausfallen.
  pools:
    title: Die ZFS-Pools anlegen
    task: Legen Sie auf jedem Node aus zwei freien Disks einen Mirror namens `{pool}` an.
    warnings:
      damaged-first: Der Pool auf {first} ist nicht in Ordnung. Führen Sie dort `zpool status {pool}` aus. Schließen Sie die genannte Disk wieder an oder ersetzen Sie sie.
      damaged-second: Der Pool auf {second} ist nicht in Ordnung. Führen Sie dort `zpool status {pool}` aus. Schließen Sie die genannte Disk wieder an oder ersetzen Sie sie.
      single-first: Der Pool auf {first} hängt von einer einzelnen Disk ab. Spiegeln Sie jede solche Disk mit `zpool attach {pool} DISK NEUE_DISK`. Bootet der Node von diesem Pool, braucht die neue Disk zuerst Partitionen und einen Bootloader.
      single-second: Der Pool auf {second} hängt von einer einzelnen Disk ab. Spiegeln Sie jede solche Disk mit `zpool attach {pool} DISK NEUE_DISK`. Bootet der Node von diesem Pool, braucht die neue Disk zuerst Partitionen und einen Bootloader.
    hints:
      - "Der Pool muss auf beiden Nodes gleich heißen. Suchen Sie in `/dev/disk/by-id` zwei freie Disks und führen Sie `zpool create -o ashift=12 {pool} mirror DISK DISK` aus."
    done: Jeder Node übersteht den Verlust einer dieser Disks.
  storage:
    title: Den Storage eintragen
    task: Tragen Sie den Pool als ZFS-Storage `{storage}` für VM-Disks auf beiden Nodes ein. Schalten Sie Thin Provisioning ein, damit Snapshots keine Reserve brauchen.
    warnings:
      inactive-first: Der Storage braucht den Pool `{pool}` auf {first} und muss für diesen Node aktiviert sein. Führen Sie `pvesm set {storage} --disable 0 --nodes {first},{second}` aus.
      inactive-second: Der Storage braucht den Pool `{pool}` auf {second} und muss für diesen Node aktiviert sein. Führen Sie `pvesm set {storage} --disable 0 --nodes {first},{second}` aus.
      images: Der Storage erlaubt keine VM-Disks. Bearbeiten Sie ihn und wählen Sie unter „Inhalt“ auch „Disk-Image“, oder führen Sie `pvesm set {storage} --content images,rootdir` aus.
    hints:
      - "Auf einem Node: `pvesm add zfspool {storage} --pool {pool} --content images,rootdir --sparse 1`"
    done: Ein einziger Storage-Eintrag verweist auf den lokalen Pool jedes Nodes.
  guest:
    title: Einen Gast anlegen
    task: Legen Sie auf {home} den Gast {vmid} mit einer Disk auf `{storage}` an und starten Sie ihn. Eine VM ohne Betriebssystem genügt.
    warnings:
      other-storage: Die Disk liegt auf einem anderen Storage. Verschieben Sie sie mit `qm disk move {vmid} DISK {storage} --delete`, bei einem Container mit `pct move-volume {vmid} rootfs {storage} --delete`.
      skipped: Die Disk ist von der Replikation ausgenommen und würde bei einem Failover fehlen. Setzen Sie den Schritt zurück und legen Sie den Gast ohne „Keine Replikation“ (`replicate=0`) an.
      other-node: Der Gast läuft auf {target}, die nächsten Schritte brauchen ihn aber auf {home}. Migrieren Sie ihn dorthin oder setzen Sie den Schritt zurück.
    hints:
      - "Auf {home}: `qm create {vmid} --name web --memory 1024 --scsi0 {storage}:4 --net0 virtio,bridge=vmbr0`, dann `qm start {vmid}`. Gibt es den Gast schon, starten Sie ihn nur."
    done: Bisher liegt die Disk nur auf einem Node.
  replication:
    title: Den Gast replizieren
    task: Replizieren Sie den Gast {vmid} mindestens alle 15 Minuten nach {target} und warten Sie den ersten Lauf ab.
    warnings:
      fails: Der letzte Lauf ist fehlgeschlagen. Den Grund zeigt `pvesr status` auf {home}. Beheben Sie ihn und führen Sie dann `pvesr schedule-now {job}` aus.
      disabled: Der Job ist deaktiviert. Führen Sie `pvesr enable {job}` aus.
      rare: Der Job funktioniert, aber sein Zeitplan hat Pausen von mehr als 15 Minuten. Führen Sie `pvesr update {job} --schedule '*/5'` aus.
    hints:
      - "Auf {home}: `pvesr create-local-job {job} {target} --schedule '*/5'`. Gibt es den Job schon, warten Sie seinen nächsten Lauf ab."
    done: Bei einem Failover geht jetzt nur verloren, was seit dem letzten Lauf geschrieben wurde.
  ha:
    title: Den Gast unter HA stellen
    task: Tragen Sie den Gast {vmid} als HA-Ressource mit dem Zustand `started` ein.
    warnings:
      error: HA hat den Gast aufgegeben. Führen Sie `ha-manager set {guest} --state disabled` aus, beheben Sie die Ursache und setzen Sie dann den Zustand `started`.
      stopped: Für die Ressource ist ein anderer Zustand angefordert. Führen Sie `ha-manager set {guest} --state started` aus.
    hints:
      - "Auf einem Node: `ha-manager add {guest} --state started`"
    done: Nach einem Ausfall startet HA den Gast jetzt auf dem anderen Node.
  failover:
    title: Den Failover testen
    task: Trennen Sie {home} vom Strom und warten Sie, bis der Gast auf {target} läuft. Rechnen Sie mit etwa vier Minuten.
    hints:
      - Trennen Sie den Node vom Strom, ohne ihn herunterzufahren. Beobachten Sie dann `ha-manager status` auf {target}.
    done: Der verbliebene Node und das QDevice haben das Quorum behalten, und HA hat den Gast von seinem Replikat gestartet.
