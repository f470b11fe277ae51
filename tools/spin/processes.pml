/* Runs a design. The problem has defined `runFlow`, `answerCall`, `rollBack` and `IS_SWEEP_DUE` by now. */

#define lane _pid
#define IS_QUEUE_LANE (lane >= QUEUE_LANE(0) && lane < ORDERED_LANE(0))

active [LANES] proctype Worker() {
  byte flow, c, argument, value, at;
  mtype result;
  bool found, hasStarted, isInTransaction;
end:
  do
  :: atomic {
      len(inbox[lane]) > 0 && (IS_QUEUE_LANE -> timer[lane - QUEUE_LANE(0)] == 0 : true);
      inbox[lane]?<flow, c, argument>;
      /* Changes stay in order, so their duplicate is a crash after the last statement. */
      if
      :: lane < ORDERED_LANE(0) && FAULT; ENQUEUE(DUPLICATE_LANE, flow, c, argument)
      :: true
      fi;
started:
      result = ok;
      runFlow();
finished:
      if
      :: FAULT;
crashed:
        value = 0; found = false;
        rollBack();
        /* A message comes again, and a client retries or gives up. */
        if
        :: goto started
        :: lane <= C -> result = noReply
        fi
      :: true -> rollBack()
      fi;
      inbox[lane]?_, _, _;
      jobs--;
      WHEN(lane <= C, replies[lane].to[flow] = result; VALUE(lane, flow) = value);
      /* A client abandons its script after any reply but `ok`. */
      do
      :: lane <= C && result != ok && len(inbox[lane]) > 0 -> inbox[lane]?_, _, _; jobs--
      :: else -> break
      od;
      flow = 0; c = 0; argument = 0; value = 0; result = 0; found = false; hasStarted = false
    }
  od
}

active proctype Scheduler() {
end:
  do :: turn!0 od
}

active proctype ThirdParty() {
  bool found;
end:
  do :: atomic { lateCall -> answerCall(lateCall, lateSubject); lateCall = 0; lateSubject = 0; found = false } od
}

#define PAUSE(i) :: d_step { \
  maxDisturbance > NORMALLY && timer[i] > 0 && !IS_IDLE -> \
  timer[i] = 0; WHEN(disturbance == NORMALLY, disturbance = WITHOUT_FAULTS) }

/* Time counts toward the deadline only while nothing is in flight. It then jumps to the next timer. */
active proctype Clock() {
  byte i;
  int seconds;
end:
  do
  :: d_step {
      secondsLeft > 0 && IS_IDLE -> seconds = secondsLeft;
      for (i : 0 .. TIMERS - 1) { WHEN(timer[i] > 0 && timer[i] < seconds, seconds = timer[i]) };
      for (i : 0 .. TIMERS - 1) { WHEN(timer[i] > 0, timer[i] = timer[i] - seconds) };
      /* Without a deadline, it doesn't matter how much time has passed until the last timer has run out. */
      WHEN(secondsLeft != NO_DEADLINE || seconds == secondsLeft, secondsLeft = secondsLeft - seconds);
      seconds = 0; i = 0
    }
  PAUSE(0) PAUSE(1) PAUSE(2) PAUSE(3) PAUSE(4) PAUSE(5) PAUSE(6) PAUSE(7) PAUSE(8) PAUSE(9)
  od
}
