- id: M2-Q1
  revision: 2
  type: numeric
  level: apply
  topics: [downtime-budget]
  template: yearly-minutes
  lesson: L2.2
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#vom-prozentwert-zur-ausfallzeit'
    en: '#from-percentage-to-downtime'
  question:
    de: Ein Vertrag verlangt {goal} % Verfügbarkeit im Jahr (8.760 h). Wie viele Minuten darf der Dienst insgesamt ausfallen?
    en: A contract requires {goal} % availability over a year (8,760 h). How many minutes of downtime does that allow in total?
  answer: { value: '{answer}', unit: min, tolerance: 0.6 }
  why:
    de: 'Der Dienst darf für den Anteil {share} des Jahres ausfallen: {share} · 8.760 h = {hours} h, also etwa {answer} min.'
    en: 'The service may be down for {share} of the year: {share} · 8,760 h = {hours} h, or about {answer} min.'
  errors:
    - value: '{hours}'
      why:
        de: Das ist der Wert in Stunden. Multiplizieren Sie ihn mit 60.
        en: That is the value in hours. Multiply it by 60.

- id: M2-Q2
  revision: 2
  type: numeric
  level: apply
  template: availability-from-repair
  lesson: L2.1
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#mtbf-und-mttr'
    en: '#mtbf-and-mttr'
  question:
    de: Ein Server läuft im Mittel {mttf} h bis zu einem Ausfall, und die Reparatur dauert {mttr} h. Wie hoch ist seine Verfügbarkeit in Prozent, auf drei Nachkommastellen?
    en: On average, a server runs for {mttf} h before it fails, and a repair takes {mttr} h. What is its availability in per cent, to three decimal places?
  answer: { value: '{answer}', unit: '%', tolerance: 0.001 }
  why:
    de: 'Die Verfügbarkeit ist die Betriebszeit geteilt durch die Gesamtzeit: {mttf} / ({mttf} + {mttr}).'
    en: 'Availability is the uptime divided by the total time: {mttf} / ({mttf} + {mttr}).'
  errors:
    - value: '{slip}'
      why:
        de: Das ist der Anteil der Ausfallzeit. Ziehen Sie ihn von 100 % ab.
        en: That is the share of downtime. Subtract it from 100 %.

- id: M2-Q3
  revision: 2
  type: single
  level: understand
  lesson: L2.1
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#mtbf-und-mttr'
    en: '#mtbf-and-mttr'
  question:
    de: Ein Datenblatt nennt eine MTBF, und Sie wollen mit MTBF / (MTBF + MTTR) rechnen. Was muss die MTBF bedeuten, damit das exakt stimmt?
    en: A data sheet gives an MTBF, and you want to use MTBF / (MTBF + MTTR). What must the MTBF mean for the result to be exact?
  options:
    - de: Die mittlere Betriebszeit bis zum nächsten Ausfall
      en: The mean operating time until the next failure
      right: true
      why:
        de: Dann ist der Nenner ein ganzer Zyklus aus Betrieb und Reparatur.
        en: The denominator is then one full cycle of operation and repair.
    - de: Die mittlere Zeit von Ausfall zu Ausfall
      en: The mean time from one failure to the next
      why:
        de: Darin steckt die Reparatur schon, die Formel würde sie doppelt zählen.
        en: That already includes the repair, so the formula would count it twice.
    - de: Die mittlere Lebensdauer bis zum Verschleiß
      en: The mean lifetime until it wears out
      why:
        de: Die MTBF beschreibt die Ausfallrate während der Nutzung, nicht die Lebensdauer.
        en: MTBF describes the failure rate during normal use, not the lifetime.
    - de: Die garantierte Zeit ohne Ausfall
      en: The guaranteed time without a failure
      why:
        de: Ein Mittelwert garantiert nichts, ein Gerät kann am ersten Tag ausfallen.
        en: A mean guarantees nothing, and a device can fail on its first day.

- id: M2-Q4
  revision: 2
  type: numeric
  level: apply
  topics: [series-parallel]
  template: series
  lesson: L2.3
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#teile-in-serie-jedes-muss-funktionieren'
    en: '#parts-in-series-every-one-must-work'
  question:
    de: Ihr Shop braucht die Firewall ({firewall} %), den Webserver ({server} %) und die Datenbank ({database} %). Alle fallen unabhängig aus. Wie verfügbar ist der Shop in Prozent, auf zwei Nachkommastellen?
    en: Your shop needs its firewall ({firewall} %), web server ({server} %) and database ({database} %), which fail independently. What is the shop’s availability in per cent, to two decimal places?
  answer: { value: '{answer}', unit: '%', tolerance: 0.02 }
  why:
    de: Alle drei müssen laufen, also multiplizieren sich ihre Verfügbarkeiten zu etwa {answer} %.
    en: All three must be up, so their availabilities multiply to about {answer} %.
  errors:
    - value: '{database}'
      why:
        de: Die Kette ist schwächer als ihr schwächstes Glied, denn auch die anderen fallen aus.
        en: The chain is weaker than its weakest link, because the other parts fail too.
    - value: '{mean}'
      why:
        de: Das ist der Mittelwert. Bei Komponenten in Serie addieren sich aber die Ausfallzeiten.
        en: That is the average. In a series, however, the downtimes add up.

- id: M2-Q6
  revision: 2
  type: single
  level: understand
  lesson: L2.1
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#bessere-hardware-oder-schnellere-wiederherstellung'
    en: '#better-hardware-or-faster-recovery'
  question:
    de: Ein teurerer Server würde dreimal so lange ohne Ausfall laufen wie Ihr jetziger. Welche Maßnahme bringt dieselbe Verfügbarkeit?
    en: A more expensive server would run three times as long between failures as your current one. Which measure gives you the same availability?
  options:
    - de: Die Reparatur von 12 auf 4 Stunden verkürzen
      en: Cutting the repair time from 12 to 4 hours
      right: true
      why:
        de: Es zählt nur das Verhältnis von MTTR zu MTBF. Ein Drittel der MTTR wirkt wie die dreifache MTBF.
        en: Only the ratio of MTTR to MTBF counts. A third of the MTTR has the same effect as three times the MTBF.
    - de: Die Reparatur von 12 auf 9 Stunden verkürzen
      en: Cutting the repair time from 12 to 9 hours
      why:
        de: Drei Stunden weniger senken die Ausfallzeit nur um ein Viertel.
        en: Saving three hours reduces the downtime by only a quarter.
    - de: Dreimal so oft ein Backup anlegen
      en: Taking backups three times as often
      why:
        de: Häufigere Backups senken den Datenverlust, aber nicht die Ausfallzeit.
        en: More frequent backups reduce data loss, but not downtime.
    - de: Den Server nach einem Drittel der MTBF vorsorglich tauschen
      en: Replacing the server after a third of its MTBF
      why:
        de: Die MTBF ist keine Lebensdauer. Ein neues Gerät hat dieselbe Ausfallrate.
        en: The MTBF is not a lifetime, and a new device has the same failure rate.

- id: M2-Q7
  revision: 3
  type: match
  level: apply
  topics: [downtime-budget]
  lesson: L2.2
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#die-vier-verfügbarkeitsklassen'
    en: '#the-four-availability-classes'
  question:
    de: Vier Angebote messen die Verfügbarkeit über verschiedene Zeiträume. Wie lange darf ein einzelner Ausfall jeweils höchstens dauern?
    en: Four offers measure availability over different periods. What is the longest single outage that each allows?
  pairs:
    - left:
        de: 99 % pro Tag
        en: 99 % per day
      right:
        de: Etwa 14 Minuten
        en: About 14 minutes
      why:
        de: Ein Hundertstel von 1.440 min sind 14,4 min.
        en: One hundredth of 1,440 min is 14.4 min.
    - left:
        de: 99,9 % pro Woche
        en: 99.9 % per week
      right:
        de: Etwa 10 Minuten
        en: About 10 minutes
      why:
        de: Ein Tausendstel von 10.080 min sind 10,1 min.
        en: One thousandth of 10,080 min is 10.1 min.
    - left:
        de: 99,95 % in 30 Tagen
        en: 99.95 % in 30 days
      right:
        de: Etwa 22 Minuten
        en: About 22 minutes
      why:
        de: Ein Zweitausendstel von 43.200 min sind 21,6 min.
        en: One two-thousandth of 43,200 min is 21.6 min.
    - left:
        de: 99,99 % pro Jahr
        en: 99.99 % per year
      right:
        de: Etwa 53 Minuten
        en: About 53 minutes
      why:
        de: Ein Zehntausendstel von 8.760 h sind 52,6 min.
        en: One ten-thousandth of 8,760 h is 52.6 min.
  why:
    de: Die erlaubte Ausfallzeit ist der Rest zu 100 % mal dem Zeitraum. Ein langer Zeitraum erlaubt trotz mehr Neunen einen längeren Ausfall.
    en: The permitted downtime is the remainder to 100 % times the period. A long period can allow a longer outage despite more nines.

- id: M2-Q8
  revision: 3
  type: single
  level: analyse
  topics: [series-parallel]
  lesson: L2.3
  source:
    title: 'Proxmox VE Administration Guide: High Availability'
    url: https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  read:
    de: '#gemeinsame-ursachen-hebeln-die-redundanz-aus'
    en: '#common-causes-defeat-redundancy'
  question:
    de: Ihre zwei redundanten Server fallen viel öfter zugleich aus, als die Regel für parallele Teile erwarten lässt. Welche Maßnahme setzt an der Ursache an?
    en: Your two redundant servers are down at the same time far more often than the rule for parallel parts predicts. Which measure tackles the reason for that?
  options:
    - de: Updates auf einem Server nach dem anderen einspielen
      en: Installing updates on one server after the other
      right: true
      why:
        de: Die Regel setzt unabhängige Ausfälle voraus. Ein fehlerhaftes Update auf beiden Servern ist eine gemeinsame Ursache.
        en: The rule assumes independent failures. A faulty update on both servers is a common cause.
    - de: Einen dritten Server desselben Modells aufstellen
      en: Adding a third server of the same model
      why:
        de: Ein Fehler, der zwei Server zugleich trifft, trifft auch den dritten.
        en: A fault that hits two servers at once hits the third one too.
    - de: Beide durch Server mit doppelter MTBF ersetzen
      en: Replacing both with servers of twice the MTBF
      why:
        de: Auch bessere Server teilen sich den Raum, den Strom und die Updates.
        en: Better servers still share the room, the power and the updates.
    - de: Beide an eine größere USV anschließen
      en: Connecting both to one larger UPS
      why:
        de: Eine gemeinsame USV ist ein weiteres Teil, das beide Server zugleich lahmlegen kann.
        en: A shared UPS is one more part that can stop both servers at once.

- id: M2-Q9
  revision: 3
  type: multiple
  level: understand
  lesson: L2.2
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#die-vier-verfügbarkeitsklassen'
    en: '#the-four-availability-classes'
  question:
    de: Eine Ausschreibung verlangt nur „Hochverfügbarkeit“. Was müssen Sie klären, bevor Sie ausrechnen können, wie lange der Dienst stillstehen darf?
    en: A tender asks only for “high availability”. What do you have to clarify before you can work out how long the service may be down?
  options:
    - de: Welcher Prozentwert gemeint ist
      en: Which percentage is meant
      right: true
      why:
        de: Die Namen der Klassen sind nicht genormt. Dieser kann 99,99 % oder 99,999 % bedeuten.
        en: The class names are not a standard, so this one can mean 99.99 % or 99.999 %.
    - de: Über welchen Zeitraum gemessen wird
      en: Over which period it is measured
      right: true
      why:
        de: Je Monat gemessen darf ein einzelner Ausfall nur ein Zwölftel so lang sein wie je Jahr.
        en: Measured per month, a single outage may last only a twelfth as long as per year.
    - de: Ob geplante Wartung mitzählt
      en: Whether planned maintenance counts
      right: true
      why:
        de: Schon wenige Wartungsfenster können das ganze Budget verbrauchen.
        en: Just a few maintenance windows can use up the whole budget.
    - de: Wie viele Daten verloren gehen dürfen
      en: How much data may be lost
      why:
        de: Das gehört ebenfalls in den Vertrag, ändert aber nichts an der erlaubten Ausfallzeit.
        en: That belongs in the contract too, but it does not change the permitted downtime.
    - de: Welche MTBF die Server haben
      en: Which MTBF the servers have
      why:
        de: Die MTBF beeinflusst, ob Sie das Budget einhalten, aber nicht seine Größe.
        en: The MTBF affects whether you keep to the budget, but not how large the budget is.

- id: M2-Q10
  revision: 2
  type: numeric
  level: apply
  topics: [downtime-budget]
  template: failovers-in-budget
  lesson: L2.2
  source:
    title: 'pve-ha-manager: CRM.pm, LRM.pm, NodeStatus.pm, watchdog-mux.c'
    url: https://git.proxmox.com/?p=pve-ha-manager.git
  read:
    de: '#welche-klasse-braucht-einen-cluster'
    en: '#which-class-needs-a-cluster'
  question:
    de: Ein Failover dauert bei Ihnen samt Booten {seconds} s. Wie viele Failover passen vollständig in ein Jahr mit {goal} % Verfügbarkeit?
    en: In your cluster, a failover takes {seconds} s including boot. How many complete failovers fit into a year at {goal} % availability?
  answer: { value: '{answer}', tolerance: 0 }
  why:
    de: Das Jahresbudget beträgt etwa {budget} s. Geteilt durch {seconds} s und abgerundet ergibt das {answer}.
    en: The yearly budget is about {budget} s. Dividing by {seconds} s and rounding down gives {answer}.
  errors:
    - value: '{slip}'
      why:
        de: Runden Sie ab, denn der letzte Failover würde das Budget überschreiten.
        en: Round down, because the last failover would exceed the budget.

- id: M2-Q11
  revision: 2
  type: single
  level: understand
  lesson: L7.4
  source:
    title: 'pve-ha-manager: CRM.pm, LRM.pm, NodeStatus.pm, watchdog-mux.c'
    url: https://git.proxmox.com/?p=pve-ha-manager.git
  read:
    de: '#einen-failover-im-log-lesen'
    en: '#reading-a-failover-in-the-log'
  question:
    de: PMX1 antwortet seit einer Minute nicht. PMX2 hat das Quorum und ein aktuelles Replikat, startet die VM aber noch nicht. Worauf wartet der Cluster?
    en: PMX1 has not responded for a minute. PMX2 has quorum and a current replica, but has not started the VM yet. What is the cluster waiting for?
  options:
    - de: Darauf, dass PMX1 seine VMs sicher gestoppt hat
      en: For certainty that PMX1 has stopped its VMs
      right: true
      why:
        de: Erst wenn der Lock abgelaufen ist, muss der Watchdog PMX1 zurückgesetzt haben.
        en: Only when the lock has expired is the watchdog certain to have reset PMX1.
    - de: Darauf, dass Corosync den Ausfall bemerkt
      en: For Corosync to detect the failure
      why:
        de: Corosync bemerkt den Ausfall schon nach wenigen Sekunden.
        en: Corosync detects the failure within a few seconds.
    - de: Auf einen letzten Lauf der Replikation
      en: For one last replication run to finish
      why:
        de: Von einem unerreichbaren Node lässt sich nichts mehr replizieren.
        en: Nothing can be replicated from a node that cannot be reached.
    - de: Auf die Bestätigung eines Admins
      en: For an admin to confirm the failure
      why:
        de: HA arbeitet ohne Bestätigung und verlässt sich auf seine Timer.
        en: HA needs no confirmation and relies on its timers instead.

- id: M2-Q12
  revision: 2
  type: numeric
  level: analyse
  topics: [series-parallel]
  template: common-cause
  lesson: L2.3
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#gemeinsame-ursachen-hebeln-die-redundanz-aus'
    en: '#common-causes-defeat-redundancy'
  question:
    de: Zwei redundante Server fallen je {hours} h im Jahr aus. {beta} % dieser Ausfallzeit haben eine gemeinsame Ursache (β). Wie viele Minuten im Jahr sind ungefähr beide zugleich ausgefallen?
    en: Two redundant servers are each down for {hours} h a year, and {beta} % of that downtime has a common cause (β). For about how many minutes a year are both down at once?
  answer: { value: '{answer}', unit: min, tolerance: 1 }
  why:
    de: Der gemeinsame Anteil sind {beta} % von {hours} h, also {shared} min. Zufällige Doppelausfälle bringen weniger als eine Minute dazu.
    en: The common share is {beta} % of {hours} h, or {shared} min. Coincidental double failures add less than a minute.
  errors:
    - value: '{slip}'
      why:
        de: Das gälte für völlig unabhängige Server, also ohne den gemeinsamen Anteil.
        en: That would hold for completely independent servers, without the common share.

- id: M2-Q13
  type: numeric
  level: apply
  topics: [downtime-budget]
  template: monthly-minutes
  lesson: L2.2
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#die-vier-verfügbarkeitsklassen'
    en: '#the-four-availability-classes'
  question:
    de: Ihr Vertrag sagt {goal} % je Monat (730 h) zu. Wie viele Minuten darf ein einzelner Ausfall höchstens dauern?
    en: Your contract promises {goal} % per month (730 h). What is the longest single outage you can afford, in minutes?
  answer: { value: '{answer}', unit: min, tolerance: 0.5 }
  why:
    de: 'Ein Ausfall darf das ganze Monatsbudget verbrauchen: {share} · 730 h · 60 ≈ {answer} min.'
    en: 'One outage may use the whole monthly budget: {share} · 730 h · 60 ≈ {answer} min.'
  errors:
    - value: '{slip}'
      why:
        de: Das ist das Budget eines Jahres. Ungenutzte Monate lassen sich nicht ansparen.
        en: That is the budget for a year. Unused months cannot be saved up.

- id: M2-Q14
  type: numeric
  level: apply
  topics: [series-parallel]
  template: parallel
  lesson: L2.3
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#parallele-teile-eines-genügt'
    en: '#parts-in-parallel-one-is-enough'
  question:
    de: Ein Büro hat zwei unabhängige Internetzugänge mit {first} % und {second} % Verfügbarkeit. Einer genügt. Wie verfügbar ist der Zugang insgesamt, in Prozent auf zwei Nachkommastellen?
    en: An office has two independent internet connections with {first} % and {second} % availability. One is enough. What is the overall availability in per cent, to two decimal places?
  answer: { value: '{answer}', unit: '%', tolerance: 0.005 }
  why:
    de: 'Multiplizieren Sie die Ausfallanteile: Beide sind zugleich gestört in {both} % der Zeit.'
    en: 'Multiply the shares of downtime: both are down together {both} % of the time.'
  errors:
    - value: '{slip}'
      why:
        de: So rechnen Sie, wenn beide Zugänge gleichzeitig gebraucht werden.
        en: That is the result if both connections are needed at the same time.

- id: M2-Q15
  type: numeric
  level: apply
  template: required-mttr
  lesson: L2.1
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#mtbf-und-mttr'
    en: '#mtbf-and-mttr'
  question:
    de: Ein Server hat eine MTBF von {mttf} h und soll {goal} % erreichen. Wie viele Stunden darf eine Reparatur im Mittel dauern?
    en: A server has an MTBF of {mttf} h and has to reach {goal} %. How many hours may a repair take on average?
  answer: { value: '{answer}', unit: h, tolerance: 0.1 }
  why:
    de: Stellen Sie die Formel für die Verfügbarkeit A um. Dann ist MTTR = MTBF · (1 − A) / A, also etwa {mttf} h · {share} = {answer} h.
    en: Rearranging the formula for the availability A gives MTTR = MTBF · (1 − A) / A, which is about {mttf} h · {share} = {answer} h.

- id: M2-Q17
  type: single
  level: analyse
  topics: [series-parallel]
  lesson: L2.3
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#parallele-teile-eines-genügt'
    en: '#parts-in-parallel-one-is-enough'
  question:
    de: Ihr Dienst verliert im Jahr 11 h durch die Anwendung, 3 h durch den Server, 2 h durch den Switch und 1 h durch den Strom. Welche Maßnahme bringt am meisten?
    en: Each year, your service loses 11 h to the application, 3 h to the server, 2 h to the switch and 1 h to power cuts. Which measure saves the most downtime?
  options:
    - de: Die Ausfallzeit durch die Anwendung halbieren
      en: Halving the downtime of the application
      right: true
      why:
        de: Das spart 5,5 h, mehr als jede der anderen Maßnahmen überhaupt sparen kann.
        en: That saves 5.5 h, more than any of the other measures can possibly save.
    - de: Einen zweiten Server mit HA aufstellen
      en: Adding a second server with HA
      why:
        de: Das spart höchstens die 3 h des Servers. Die Fehler der Anwendung treten auch auf dem zweiten Server auf.
        en: That saves the server’s 3 h at most. The application fails just as often on the second server.
    - de: Server und Switch doppelt auslegen
      en: Duplicating the server and the switch
      why:
        de: Selbst perfekte Redundanz spart hier nur 3 h + 2 h = 5 h.
        en: Even perfect redundancy saves only 3 h + 2 h = 5 h here.
    - de: Einen zweiten Switch und eine USV kaufen
      en: Buying a second switch and a UPS
      why:
        de: Beides zusammen spart höchstens 2 h + 1 h = 3 h.
        en: Together, they save at most 2 h + 1 h = 3 h.

- id: M2-Q18
  type: numeric
  level: apply
  template: service-downtime
  lesson: L7.4
  source:
    title: 'pve-ha-manager: CRM.pm, LRM.pm, NodeStatus.pm, watchdog-mux.c'
    url: https://git.proxmox.com/?p=pve-ha-manager.git
  read:
    de: '#wie-lange-ein-failover-dauert'
    en: '#how-long-a-failover-takes'
  question:
    de: Nach einem Stromausfall startet HA Ihre VM nach {failover} s. Sie bootet in {boot} s, danach braucht die Datenbank {recovery} s für ihre Wiederherstellung. Welche MTTR erleben die Benutzer, in Sekunden?
    en: After a power cut, HA starts your VM after {failover} s. It boots in {boot} s, and the database then needs {recovery} s for crash recovery. What MTTR do the users experience, in seconds?
  answer: { value: '{answer}', unit: s, tolerance: 0 }
  why:
    de: 'Die MTTR endet erst, wenn der Dienst wieder nutzbar ist: {failover} + {boot} + {recovery} = {answer} s.'
    en: 'The MTTR ends only when the service is usable again: {failover} + {boot} + {recovery} = {answer} s.'
  errors:
    - value: '{failover}'
      why:
        de: Zu diesem Zeitpunkt beginnt die VM erst zu booten.
        en: At that point, the VM is only beginning to boot.
    - value: '{slip}'
      why:
        de: Die VM läuft dann, aber die Datenbank antwortet noch nicht.
        en: The VM is up by then, but the database is not answering yet.

- id: M2-Q19
  type: single
  level: understand
  lesson: L2.1
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#bessere-hardware-oder-schnellere-wiederherstellung'
    en: '#better-hardware-or-faster-recovery'
  question:
    de: Ein Node fällt aus. Seine VM läuft nach vier Minuten auf dem anderen Node, das Mainboard wird nach zwei Tagen getauscht. Welche Zeit zählt als MTTR für die Verfügbarkeit des Dienstes?
    en: A node fails. Its VM is running on the other node after four minutes, and the motherboard is replaced after two days. Which time counts as the MTTR for the service’s availability?
  options:
    - de: Die vier Minuten bis zum Start
      en: The four-minute restart
      right: true
      why:
        de: Für den Dienst zählt nur, wann er wieder nutzbar ist.
        en: All that counts for the service is when it is usable again.
    - de: Die zwei Tage bis zur Reparatur
      en: The two days until the repair
      why:
        de: Das ist die MTTR der Maschine. Der Dienst läuft in dieser Zeit längst wieder.
        en: That is the MTTR of the machine. The service was back long before that.
    - de: Der Mittelwert aus beiden Zeiten
      en: The average of the two times
      why:
        de: Die Zeiten gehören zu verschiedenen Dingen, dem Dienst und der Maschine.
        en: 'The two times belong to different things: the service and the machine.'
    - de: Keine, denn HA hat den Ausfall abgefangen
      en: Neither, because HA absorbed the failure
      why:
        de: Der Dienst war vier Minuten lang nicht nutzbar, und das ist Ausfallzeit.
        en: The service was unusable for four minutes, and that is downtime.

- id: M2-Q20
  type: single
  level: understand
  lesson: L2.2
  source:
    title: Proxmox VE – Grundlagen des Clusterings
  read:
    de: '#vom-prozentwert-zur-ausfallzeit'
    en: '#from-percentage-to-downtime'
  question:
    de: Zwei Dienste hatten im letzten Jahr beide 99,9 % Verfügbarkeit. Was wissen Sie damit sicher?
    en: Two services both had 99.9 % availability last year. What does that tell you for certain?
  options:
    - de: Ihre Ausfallzeit war in Summe gleich.
      en: Their total downtime was the same.
      right: true
      why:
        de: Beide standen 8,76 h, ob am Stück oder in Hunderten kurzer Aussetzer.
        en: Both were down for 8.76 h, whether in one go or in hundreds of short interruptions.
    - de: Sie sind gleich oft ausgefallen.
      en: They failed equally often.
      why:
        de: Dieselbe Summe kann aus einem langen oder vielen kurzen Ausfällen entstehen.
        en: The same total can come from one long outage or many short ones.
    - de: Ihr längster Ausfall dauerte gleich lang.
      en: Their longest outages were equally long.
      why:
        de: Die Verfügbarkeit begrenzt nur die Summe und sagt nichts über einzelne Ausfälle.
        en: Availability gives only the total and says nothing about individual outages.
    - de: Sie haben gleich viele Daten verloren.
      en: They lost the same amount of data.
      why:
        de: Datenverlust kommt in der Verfügbarkeit gar nicht vor.
        en: Data loss does not appear in availability at all.
