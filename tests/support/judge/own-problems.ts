/** A problem that we don't ship, with a right and a wrong design. */
export const LOCKER_RULES = `problem "Marzipan lockers"
operation rent (rental, locker): identified by rental, can refuse with taken
always "A locker has one marzipan renter."
  for each rent: not exists (other rent with the same locker)
when nothing fails "A free locker can be rented."
  for each rent refused with taken: exists (rent with the same locker)
`;

export const LOCKER_PROBLEM = `${LOCKER_RULES}load 100/s of rent\n`;

export const RIGHT_LOCKER_DESIGN = `table lockers in postgres, key (locker)
on rent:
  insert into lockers (:locker, :rental) on conflict do nothing
  select 1 from lockers where locker = :locker and rental = :rental else return taken
  return ok
`;

export const WRONG_LOCKER_DESIGN = `table lockers in postgres, key (locker)
on rent:
  select 1 from lockers where locker = :locker and rental != :rental
  if found: return taken
  insert into lockers (:locker, :rental) on conflict do update
  return ok
`;

export const findOwnProblemId = (reply: string): string => /own-[\da-f]{12}/.exec(reply)![0];
