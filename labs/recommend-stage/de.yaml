title: Eine Ausbaustufe empfehlen
intro: Zwei Grenzwerte entscheiden, welche Ausbaustufe ein Betrieb braucht. Wählen Sie für drei Kunden und begründen Sie eine Empfehlung.
onHardware: Lassen Sie sich RTO und RPO schriftlich geben, und zwar von der Person, die die Kosten eines Ausfalls verantwortet.
steps:
  match:
    title: Die Stufen zuordnen
    task: Wählen Sie für jeden Kunden die einfachste Stufe, die seine Grenzen für Ausfallzeit (RTO) und Datenverlust (RPO) einhält.
    hints:
      - Sollen keine Daten verloren gehen, brauchen alle Nodes einen gemeinsamen Storage, der jede bestätigte Änderung hat. Ein Wiederanlauf in Minuten braucht mindestens zwei Nodes.
    questions:
      stage:
        question: Welche Stufe passt zu welchem Kunden?
        why: Die beste Wahl ist die einfachste Stufe, die beide Grenzen einhält.
        pairs:
          archive:
            left: "Vereinsarchiv: ein Tag Pause ist kein Problem, ein Tag Arbeit lässt sich nachtragen"
            right: Single Node
            why: Ersatzgerät und Backup halten beides ein. Mehr Technik müsste nur jemand pflegen.
          haulier:
            left: "Spedition: nach 10 Minuten stehen die Lkw, 10 Minuten Aufträge sind schnell neu getippt"
            right: ZFS Dual Node mit QDevice
            why: Ein Failover dauert etwa vier Minuten, und häufige Replikation hält den Datenverlust meist unter 10 Minuten.
          tickets:
            left: "Kartenvorverkauf: nach 10 Minuten gehen die Kunden, kein verkaufter Platz darf fehlen"
            right: Ceph mit drei Nodes
            why: Ceph schreibt jeden Verkauf auf mehrere Nodes, bevor er bestätigt wird. Auch ein redundantes SAN verlöre keinen.
    done: Spedition und Kartenvorverkauf unterscheiden sich nur im RPO. Dafür steht ein ganzer Server mehr im Schrank.
  interval:
    title: Das Replikationsintervall berechnen
    task: Die Spedition darf höchstens {rpo} Minuten an Daten verlieren, und jede Übertragung dauert {transfer} s. Berechnen Sie, wie oft die Replikation laufen muss.
    hints:
      - Intervall = RPO − Übertragungszeit, abgerundet.
    questions:
      minutes:
        question: Wie lang darf das Intervall höchstens sein, in ganzen Minuten?
        why: Ein Absturz kann ein Intervall und eine Übertragung kosten. Zusammen dürfen sie die RPO nicht überschreiten.
        errors:
          whole-rpo: Dann kann ein Absturz zehn Minuten und eine Übertragung kosten.
    done: Das gilt nur, solange jeder Lauf gelingt. Wählen Sie deshalb ein kürzeres Intervall, etwa {usualInterval} Minuten, und überwachen Sie die Jobs.
  sentences:
    title: Die Empfehlung begründen
    task: Stellen Sie die Empfehlung für die Spedition zusammen.
    hints:
      - "Wählen Sie drei Sätze: zur Ausfallzeit, zum Datenverlust und zu den Alternativen."
    questions:
      choose:
        question: Welche Sätze gehören hinein?
        options:
          rto:
            text: „Ein ZFS Dual Node mit QDevice bringt den Dienst nach einem Serverausfall in etwa vier Minuten zurück.“
            why: Der Satz nennt die Stufe und zeigt, dass sie die RTO einhält.
          slogan:
            text: „Er ist hochverfügbar und entspricht dem Stand der Technik.“
            why: Daran lässt sich nichts messen, und es gilt für jedes Angebot.
          rpo:
            text: „Repliziert wird alle {usualInterval} Minuten, sodass nach einem Ausfall meist weniger als {usualLoss} Minuten fehlen.“
            why: Der Satz nennt das Intervall und zeigt, dass es die RPO einhält. Er sagt „meist“, weil ein fehlgeschlagener Lauf das Replikat altern lässt.
          alternatives:
            text: „Ein einzelner Server stünde bis zur Reparatur; Ceph hielte beides auch ein, braucht aber einen dritten Server.“
            why: Der Satz begründet, warum die Alternativen ausscheiden.
          no-backup:
            text: „Ein Backup ist damit nicht mehr nötig.“
            why: Auch Löschungen werden repliziert. Das Backup bleibt nötig.
    done: Eine gute Empfehlung nennt die Stufe, RTO, RPO und die Gründe gegen die Alternativen.
