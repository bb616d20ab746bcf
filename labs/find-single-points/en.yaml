title: Find the last single points of failure
intro: A single point of failure (SPoF) is a part that stops the service when it fails. Find those of this dual node. PMX1 and PMX2 have mirrored disks, two power supplies each, replication and HA. They share one switch and one uninterruptible power supply (UPS). The QDevice runs as a VM on PMX1.
onHardware: Trace every cable in the rack to the wall. Pulling one can crash a node, so back up and replicate all guests first. Then unplug each one in turn in a maintenance window.
steps:
  built:
    title: Check the existing setup
    task: For each part, work out what happens when it fails. The short outage of a failover does not count as stopping the service.
    hints:
      - "Check two things: can users still reach a node, and does that node have quorum?"
      - Count the remaining votes without PMX1, then without PMX2. Remember where the QDevice runs.
    questions:
      parts:
        question: Which parts stop the service if they alone fail?
        options:
          switch:
            text: The switch
            why: Without the switch, the nodes cannot reach each other and users cannot reach the VM.
          ups:
            text: The UPS
            why: It powers every device.
          PMX1:
            text: Node PMX1
            why: The QDevice fails along with PMX1. PMX2 then has one of three votes and cannot start guests.
          PMX2:
            text: Node PMX2
            why: PMX1 and the QDevice have two of three votes. PMX1 takes over.
          psu:
            text: A power supply of PMX1
            why: PMX1 has a second one.
          disk:
            text: A disk in PMX1’s mirror
            why: The second disk has all the data.
    done: PMX1 is easy to overlook. The servers are identical, but PMX1 takes the QDevice’s vote with it when it fails.
  witness:
    title: Check with an external QDevice
    task: The QDevice now runs on a separate machine on the same UPS. Check the parts again.
    hints:
      - Only the result for PMX1 changes.
    questions:
      parts:
        question: Which parts stop the service if they alone fail?
        options:
          switch:
            text: The switch
            why: Without the switch, the nodes cannot reach each other and users cannot reach the VM.
          ups:
            text: The UPS
            why: It powers every device.
          PMX1:
            text: Node PMX1
            why: PMX2 and the QDevice have two of three votes. PMX2 takes over.
          PMX2:
            text: Node PMX2
            why: PMX1 and the QDevice have two of three votes. PMX1 takes over.
          psu:
            text: A power supply of PMX1
            why: PMX1 has a second one.
          disk:
            text: A disk in PMX1’s mirror
            why: The second disk has all the data.
    done: Two single points of failure are left. To remove them, you need a second switch, and a second UPS on another circuit.
