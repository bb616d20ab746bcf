title: Was kostet ein nutzbares Terabyte?
intro: Ceph braucht einen dritten Server und ein schnelles Netz. Ist sein Platz deshalb teurer? Vergleichen Sie ZFS auf zwei Servern mit Ceph auf drei. Jeder Server hat {disks} SSDs zu {diskTb} TB und kostet {serverEuros} Euro.
onHardware: Setzen Sie die Preise Ihres Angebots ein, und rechnen Sie Strom, Wartung und die Zeit dazu, in der jemand Ceph lernt.
steps:
  ceph:
    title: Ceph auf drei Servern
    task: Berechnen Sie die Nutzkapazität. Ceph hält drei Kopien, eine pro Server, und warnt ab {nearfull} % Belegung. Darunter soll es auch nach dem Ausfall einer Disk bleiben. Planen Sie {uneven} % Reserve ein, weil sich Disks ungleichmäßig füllen.
    hints:
      - Alle Disks zusammen, geteilt durch die Kopien, ergeben den nutzbaren Platz. Die beiden anderen Werte sind Anteile davon.
      - "Nutzbar: 3 · {disks} · {diskTb} TB / 3. Warnschwelle: {nearfull} % davon. Nach dem Ausfall einer Disk: {nearfull} % von ({disks} − 1) · {diskTb} TB, geteilt durch (100 % + {uneven} %)."
    questions:
      usable:
        question: Wie viel Platz haben Ihre VMs, wenn Sie noch keine Reserve abziehen?
        why: Bei drei Kopien bleibt ein Drittel der Summe, also so viel, wie die Disks eines Servers fassen.
        errors:
          raw: Das ist der Platz aller Disks, ohne Abzug für die Kopien.
          two-copies: Das gälte für zwei Kopien, Ceph hält aber drei.
      nearfull:
        question: Ab welcher Belegung warnt Ceph?
        why: Wenn die Warnung kommt, kann Ceph eine ausgefallene Disk schon nicht mehr ausgleichen.
      healable:
        question: Wie viele Daten dürfen Sie speichern, damit Ceph eine ausgefallene Disk ohne Warnung ausgleichen kann?
        why: Jeder Server hält eine ganze Kopie. Sie muss also auf seine übrigen Disks passen.
        errors:
          all-disks: Damit zählen Sie die ausgefallene Disk mit.
          even-fill: Das gälte, wenn sich alle Disks gleichmäßig füllten.
    done: Planen Sie mit dem letzten Wert und nicht mit der Warnschwelle. Bei drei Servern kann Ceph die Kopien einer Disk nur im selben Server neu anlegen.
  zfs:
    title: ZFS auf zwei Servern
    task: Berechnen Sie die Nutzkapazität, wenn jeder Server seine Disks spiegelt und jeder Gast repliziert wird.
    hints:
      - Auf wie vielen Disks liegt ein Block am Ende?
      - 2 · {disks} · {diskTb} TB / 4
    questions:
      usable:
        question: Wie viel Platz haben Ihre VMs zusammen?
        why: Die Hälfte geht für die Mirrors ab, vom Rest noch einmal die Hälfte für die Replikate.
        errors:
          mirrors-only: Die Mirrors sind abgezogen, die Replikate noch nicht.
    done: Der Dual Node hält jeden Block viermal vor, und seine Pools sollten Sie höchstens zu {zfsFill} % füllen. Ein Gast ohne Replikation braucht nur zwei Kopien, hat dann aber keinen Failover.
  price:
    title: Kosten pro Terabyte berechnen
    task: Rechnen Sie für Ceph {networkEuros} Euro für schnelle Switches und Netzwerkkarten dazu. Dem Dual Node genügen direkte Kabel, deren Kosten Sie vernachlässigen können.
    hints:
      - (Anzahl Server · Serverpreis + Netz) / Nutzkapazität
    questions:
      ceph:
        question: Wie viele Euro kostet ein nutzbares Terabyte mit Ceph?
        why: Teilen Sie den Preis von drei Servern samt Netz durch die Nutzkapazität.
        errors:
          no-network: Das Netz fehlt.
      zfs:
        question: Wie viele Euro kostet es mit ZFS auf zwei Servern?
        why: Teilen Sie den Preis von zwei Servern durch die Nutzkapazität. Das QDevice läuft auf einem alten Rechner und kostet nichts.
        errors:
          no-replicas: So viel wäre es ohne Replikation.
    done: Pro Terabyte liegen beide nah beieinander. Zählen Sie nur den Platz, den Sie füllen dürfen, sind es etwa {cephAllowedEuros} Euro mit Ceph und {zfsAllowedEuros} mit ZFS. Den Ausschlag geben die Summe, die Sie auf einmal ausgeben, und ob ein Ausfall Minuten an Daten kosten darf.
