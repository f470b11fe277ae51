/*
 * What the models share: jobs, statements, faults, timers and rules. It follows docs/reference/judge-notation.md and
 * judge-catalog.md, and must take nothing from the judge's search, or the check would not be independent.
 *
 * It differs from the judge in its treatment of time:
 * - A disturbed run has no bounds. Any timer can run out whenever work is in flight, any number of times, and a retry,
 *   a duplicate or a late call can be delayed for as long.
 * - In an undisturbed run, work takes no time. No listed design has a delay that normal work could outlast.
 */

#define A 0
#define B 1
#define C 2

/* A lane runs its jobs one at a time. The first three belong to the clients, whose scripts are their jobs. */
#define DUPLICATE_LANE 3
#define QUEUE_LANE(i) (4 + (i))
#define ORDERED_LANE(i) (7 + (i))
#define LANES 11

/* A job is a flow, the client or row that it concerns, and an argument. A problem numbers its operations from 1 to 4. */
#define MESSAGE 5
#define CHANGE 6
#define SWEEP 7
chan inbox[LANES] = [3] of { byte, byte, byte };
byte jobs;
#define ENQUEUE(lane, flow, subject, argument) assert(len(inbox[lane]) < 3); inbox[lane]!flow(subject, argument); jobs++

mtype = { ok, refused, noReply };
typedef Replies { mtype to[5]; byte value[5] };
Replies replies[3];
#define IS_OK(client, operation) (replies[client].to[operation] == ok)
#define VALUE(client, operation) replies[client].value[operation]

/* These say both how far a run has been disturbed, and up to which level a rule holds. */
#define NORMALLY 0
#define WITHOUT_FAULTS 1
#define ALWAYS 2
byte disturbance, maxDisturbance;
#define FAULT maxDisturbance == ALWAYS && disturbance < ALWAYS -> disturbance = ALWAYS

/* A timer holds the seconds that it has left. The first three delay the messages in the queue's lanes. */
#define TIMERS 10
#define TIMER(i) timer[3 + (i)]
#define DAY 86400
int timer[TIMERS], secondsLeft;
byte lateCall, lateSubject;
#define IS_IDLE (jobs == (timer[0] > 0) + (timer[1] > 0) + (timer[2] > 0) && !lateCall && !IS_SWEEP_DUE)

/*
 * Statements. Each is one atomic step that sets `found`, and the server can crash before it. A job runs atomically, and
 * lets others run between two statements by waiting for a turn, so that its private steps add no states.
 */
chan turn = [0] of { bit };
#define WHEN(condition, steps) if :: condition -> steps :: else fi
#define STEP(canRun, steps) WHEN(hasStarted, turn?_); hasStarted = true; if :: FAULT; goto crashed :: canRun -> steps fi
#define QUERY(condition, effect) STEP(true, found = (condition); WHEN(found, effect))
#define ELSE(steps) WHEN(!found, steps)
#define RETURN(status) result = status; goto finished
#define ON(trigger) :: flow == trigger ->

#define CALL(name) \
  STEP(true, if :: answerCall(name, c) :: FAULT; lateCall = name; lateSubject = c; goto crashed fi)

#define IS_FREE(i) (len(inbox[QUEUE_LANE(i)]) == 0)
#define SEND(delay) STEP(true, \
  at = (IS_FREE(0) -> 0 : (IS_FREE(1) -> 1 : 2)); assert(IS_FREE(at)); \
  timer[at] = delay; ENQUEUE(QUEUE_LANE(at), MESSAGE, c, argument); at = 0)

/* Scenarios. One search covers the scenario that the environment names, and prints each finding once. */
#define REPORT(text) c_code { static int count; if (count++ == 0) puts(text); }
byte scenario;
#define READ_SCENARIO c_code { now.scenario = atoi(getenv("SCENARIO")); }
#define SCENARIO(number, title) :: scenario == number -> REPORT("scenario: " title);
#define REQUEST(client, operation) ENQUEUE(client, operation, client, 0)
#define SETTLE IS_IDLE
#define RACE(level, seconds) \
  maxDisturbance = level; secondsLeft = seconds; IS_IDLE && secondsLeft == 0; \
  WHEN(disturbance == NORMALLY, REPORT("finished: undisturbed")); \
  WHEN(disturbance == level, REPORT("finished: as disturbed as allowed")); \
  maxDisturbance = NORMALLY
#define NO_DEADLINE (3 * DAY)

/* The rules that the judge checks at every step stay broken once they are, so all rules are checked at the end. */
#define RULE(level, requirement, condition) WHEN(disturbance <= level && !(condition), REPORT("broken: " requirement))
