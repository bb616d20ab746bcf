title: Das QDevice ersetzen
intro: Der QDevice-Host „zeuge“ ist ausgefallen. Ein frisch installierter Debian-Rechner hat seinen Namen und seine Adresse übernommen.
steps:
  check:
    title: Die Stimmen prüfen
    task: Prüfen Sie auf PMX1 mit `pvecm status`, ob beide Nodes online sind, und sehen Sie sich mit `corosync-qdevice-tool -s` die Verbindung an.
    hints:
      - "Auf PMX1: `pvecm status` und `corosync-qdevice-tool -s`"
    questions:
      reboot:
        question: Was geschähe, wenn Sie PMX2 jetzt neu starteten?
        options:
          keeps: PMX1 behielte das Quorum.
          loses: PMX1 verlöre das Quorum.
        why: Das QDevice gibt keine Stimme ab. PMX1 hätte also eine von drei und würde sich mit aktivem HA nach etwa einer Minute selbst zurücksetzen.
  prepare:
    title: Den neuen Host vorbereiten
    task: Installieren Sie auf zeuge das Paket `corosync-qnetd`.
    warnings:
      other-package: "`corosync-qdevice` ist das Paket für die Nodes. Führen Sie auf zeuge `apt install corosync-qnetd` aus."
    hints:
      - "Auf zeuge: `apt install corosync-qnetd`"
  remove:
    title: Das alte QDevice entfernen
    task: Führen Sie auf einem Node `pvecm qdevice remove` aus.
    warnings:
      complete: Beide Nodes müssen online bleiben. Setzen Sie den Schritt zurück.
    hints:
      - "Auf PMX1: `pvecm qdevice remove`"
    done: Die alten Zertifikate sind von den Nodes entfernt. Der alte Host war dafür nicht nötig.
  attach:
    title: Das neue QDevice einrichten
    task: Führen Sie auf einem Node `pvecm qdevice setup 192.0.2.20` aus. Das root-Passwort von zeuge lautet „proxmox“.
    hints:
      - "Auf PMX1: `pvecm qdevice setup 192.0.2.20`"
    done: Der Cluster hat wieder drei Stimmen und übersteht den Ausfall eines Nodes.
names:
  node:
    label: Laufender Node
    hint: Der Node, auf dem Sie die Befehle eingeben
  witness:
    label: QDevice-Host
    hint: Wie im Prompt seiner Shell
  address:
    label: IP-Adresse des QDevice-Hosts
    hint: Fest und für alle Nodes erreichbar
variants:
  four-nodes:
    label: Vier Nodes
  service-stopped:
    label: Intakter Host mit gestopptem Dienst
  node-lost:
    label: Ausfall von Node und QDevice
  host-off: { label: 'Ausgeschalteter QDevice-Host' }
  client-stopped: { label: 'Gestoppter Client' }
  database-deleted: { label: 'Gelöschte Zertifikatsdatenbank' }
  database-unreadable: { label: 'Unlesbare Zertifikatsdatenbank' }
  client-missing: { label: 'Einrichtung, die am fehlenden Client gescheitert ist' }
  removal-failed: { label: 'Neues QDevice nach gescheitertem Entfernen' }
  finish-removal: { label: 'Mittendrin gescheitertes Entfernen' }
  removal: { label: 'Entfernen' }
  fresh-debian: { label: 'Ein Host, der das root-Passwort ablehnt' }
  nothing-to-repair: { label: 'Eine Reparatur ohne QDevice' }
