title: Einen defekten Node entfernen
intro: PMX1 ist endgültig ausgefallen, und HA hat VM 100 auf PMX2 neu gestartet. Entfernen Sie PMX1, damit ein neuer Server beitreten kann.
steps:
  check:
    title: Verweise auf den Node finden
    task: Suchen Sie Gäste, Replikationsjobs und HA-Regeln, die PMX1 noch nennen.
    hints:
      - "Auf PMX2: `ls /etc/pve/nodes/PMX1/qemu-server /etc/pve/nodes/PMX1/lxc`, `pvesr list` und `cat /etc/pve/ha/rules.cfg`"
    questions:
      left:
        question: Was verweist noch auf PMX1?
        options:
          guest: Die Konfiguration eines Gasts
          job: Ein Replikationsjob
          rule: Eine HA-Regel
        why: HA hat die Konfiguration von VM 100 verschoben. Ihr Job 100-0 hat jetzt PMX1 als Ziel, und die Regel `web-nodes` nennt diesen Node.
  references:
    title: Job löschen und Regel ändern
    task: Ändern Sie die HA-Regel `web-nodes` so, dass sie nur PMX2 nennt, und löschen Sie den Replikationsjob 100-0. Das Ziel des Jobs lässt sich nicht mehr aufräumen. Verwenden Sie deshalb `pvesr delete 100-0 --keep`. Warten Sie, bis der Job seine lokalen Snapshots gelöscht hat und verschwunden ist.
    warnings:
      kept: Die Regel hält VM 100 von Nodes ohne Replikat fern. Setzen Sie den Schritt zurück und ändern Sie die Regel, statt sie zu löschen.
    hints:
      - "Auf PMX2: `pvesr delete 100-0 --keep` und `ha-manager rules set node-affinity web-nodes --nodes PMX2`"
  remove:
    title: Node und QDevice entfernen
    task: Entfernen Sie PMX1 mit `pvecm delnode PMX1`. Führen Sie danach `pvecm qdevice remove` aus. Dieser Befehl bricht ab, solange ein Node des Clusters offline ist. Stoppen und deaktivieren Sie zuletzt `corosync-qnetd` auf dem Host `zeuge`. Sonst könnte PMX1 über das LAN dessen Stimme bekommen und VM 100 ein zweites Mal starten.
    warnings:
      off: PMX1 muss ausgeschaltet bleiben. Setzen Sie den Schritt zurück.
    hints:
      - "Auf PMX2: `pvecm delnode PMX1` und `pvecm qdevice remove`. Auf zeuge: `systemctl disable --now corosync-qnetd`"
    done: "`CS_ERR_NOT_EXIST` bedeutet nur, dass der Node schon aus war. PMX2 hat jetzt allein Quorum. Prüfen Sie das nach jedem Entfernen, denn es hebt ein `pvecm expected` auf."
  clean:
    title: Aufräumen
    task: Kopieren Sie `/etc/pve/nodes/PMX1` nach `/root` und löschen Sie das Original. Entfernen Sie aus `/etc/pve/priv/authorized_keys` die Zeile, die auf `root@PMX1` endet.
    warnings:
      running: VM 100 läuft nicht oder hat ihre Konfiguration verloren. Setzen Sie den Schritt zurück und löschen Sie nur das Verzeichnis von PMX1.
    hints:
      - "Auf PMX2: `cp -r /etc/pve/nodes/PMX1 /root/`, `rm -r /etc/pve/nodes/PMX1` und `sed -i '/ root@PMX1$/d' /etc/pve/priv/authorized_keys`"
    done: Jetzt kann ein frisch installierter Server beitreten. Richten Sie danach das QDevice und die Replikation neu ein.
names:
  node:
    label: Laufender Node
    hint: Der Node, auf dem Sie die Befehle eingeben
  dead:
    label: Defekter Node
    hint: Sein Name unter Rechenzentrum → Cluster
  witness:
    label: QDevice-Host
    hint: Wie im Prompt seiner Shell
  address:
    label: IP-Adresse des defekten Nodes
    hint: Die Adresse seiner Weboberfläche
  count:
    label: Zahl der laufenden Nodes
    hint: Die Zeile „Nodes“ in der Ausgabe oben
  lost:
    label: Aufgegebener Gast
    hint: Seine ID in der Ausgabe oben
  owner:
    label: Sein Node
    hint: Der defekte oder der in der Zeile „service“
  lostJob:
    label: Job dieses Gasts
    hint: JobID in der Liste darüber
  job:
    label: Replikationsjob
    hint: JobID in der Liste, eine nach der anderen
  pausedJob:
    label: Deaktivierter Job
  deadRule:
    label: Zu löschende HA-Regel
  rule:
    label: HA-Regel oder -Gruppe
    hint: Ihr Name in der Liste oben
  resources:
    label: Ressourcen dieser Regel
    hint: Zeile „resources“, ohne aufgegebene Gäste
  allowed:
    label: Ihre übrigen Nodes
    hint: Zeile „nodes“, ohne den defekten Node
variants:
  ha-group:
    label: HA-Gruppe unter Proxmox VE 8.4
  release-7-3:
    label: Proxmox VE 7.3
  four-nodes:
    label: Vier Nodes mit QDevice und strikter HA-Regel
  former-ha:
    label: Cluster, der keine HA-Ressourcen mehr hat
  away:
    label: Node, der zurückkehren wird
  running:
    label: Node, der noch Mitglied ist
  broken-links:
    label: Laufender Node mit gestörten Corosync-Links
  guest-with-replica:
    label: Gast ohne HA auf dem defekten Node
  guest-with-backup:
    label: Gast, von dem es nur ein Backup gibt
  two-of-three:
    label: Zwei von drei Nodes defekt
  qdevice-dead:
    label: Node und QDevice defekt
  died-during-run:
    label: Node, der während einer Replikation ausgefallen ist
  two-of-four:
    label: Zwei von vier Nodes defekt, mit QDevice
  guest-in-error:
    label: Gast nach fehlgeschlagener Übernahme durch HA
  expendable-guests: { label: 'Aufgegebene VM samt Container und Template' }
  expendable-with-rule: { label: 'Aufgegebener Gast mit HA-Regel und Job' }
  expendable-in-error: { label: 'Aufgegebener Gast nach fehlgeschlagener Übernahme' }
  rule-for-dead-node: { label: 'HA-Regel, die nur den defekten Node nennt' }
