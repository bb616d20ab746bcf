title: Benachrichtigungen einrichten
intro: Der Simulator versendet keine Mails, deshalb üben Sie hier den Rest der Anleitung. Sie sorgen dafür, dass beide Nodes eine ausgefallene Disk bemerken, und finden das einzige Anzeichen für ein ausgefallenes QDevice.
steps:
  zed:
    title: Den ZFS Event Daemon starten
    task: Der Dienst `zfs-zed` meldet ausgefallene Disks, ist aber auf einem Node abgeschaltet. Starten Sie ihn dort, und zwar auch bei jedem Hochfahren.
    hints:
      - "`systemctl status zfs-zed` zeigt auf jedem Node, ob er läuft."
      - "Auf PMX2: `systemctl enable --now zfs-zed`"
    done: Der Dienst, der ausgefallene Disks meldet, läuft jetzt auf beiden Nodes.
  silent:
    title: Das QDevice ausfallen lassen
    task: Stoppen Sie den Dienst `corosync-qnetd` auf dem QDevice-Host `zeuge`. Lesen Sie dann auf PMX1 die Stimmen ab.
    hints:
      - Lassen Sie beide Nodes laufen und geben Sie ihnen ein paar Sekunden Zeit.
      - "Auf zeuge: `systemctl stop corosync-qnetd`. Auf PMX1: `pvecm status`"
    warnings:
      members: Im Cluster fehlt ein Node. Ausfallen soll nur das QDevice.
    questions:
      sign:
        question: Diesen Ausfall meldet niemand. Welche Zeile muss Ihr Monitoring prüfen, um ihn zu finden?
        options:
          quorate: "`Quorate`"
          total: "`Total votes`"
          expected: "`Expected votes`"
        why: Der Cluster erwartet weiterhin drei Stimmen und behält das Quorum. Nur die Summe fällt von 3 auf 2.
  repair:
    title: Die dritte Stimme zurückholen
    task: Starten Sie `corosync-qnetd` auf `zeuge` wieder und prüfen Sie auf PMX1 die Stimmen.
    hints:
      - "Auf zeuge: `systemctl start corosync-qnetd`. Auf PMX1: `pvecm status`"
    done: Alle drei Stimmen sind zurück, ein Node darf also wieder ausfallen.
variants:
  no-mail-server: { label: kein Mailserver außerhalb des Clusters }
  no-quorum: { label: Node ohne Quorum }
