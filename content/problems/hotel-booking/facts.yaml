common:
  features: Travelers search by place, dates and price, view a hotel, book a room and cancel. Hotels update their rooms and rates.
  out-of-scope: Leave out reviews, loyalty programs, flights and personalized ranking. A payment provider already exists.
  priorities: Never sell a room that isn't available, and never lose a confirmed booking. Search has to be fast, but it can be slightly out of date.
  users: We list 500,000 hotels, and about 40 million travelers visit each day.
  traffic: We take 2 million bookings per day. At the peak, that is about 75 bookings and 15,000 searches per second.
  read-write-ratio: There are about 200 searches for every booking.
  data-size: We have 500,000 hotels with about five room types each. Availability for one room type on one night takes about 50 bytes.
  retention: Keep bookings for seven years. Availability for past dates can be dropped.
  growth: Expect about 20% growth per year, with searches growing faster than bookings.
  latency: Searching and reserving should each respond within 300 ms at p99. The payment step may take a few seconds.
  availability: We need 99.9% of requests to succeed, and bookings matter more than searches.
  consistency: A booking has to be checked against the true availability, but a search doesn't.
  durability: A confirmed booking must never be lost.
  geography: Hotels and travelers are all over the world, but you can start in one Region.
  clients: Travelers use browsers and mobile apps. Hotels use a portal or an API.
  security: Travelers sign in to book and see only their own bookings. Card details stay with the payment provider.
  constraints: We run on AWS, and the team knows relational databases well.
commonQuestions:
  out-of-scope:
    - Do we need reviews or loyalty points?
  users:
    - How many hotels or properties do we list?
  traffic:
    - How many bookings or reservations are made per day?
    - How many searches are there?
  data-size:
    - How many rooms does a hotel have?
  latency:
    - How fast must search results load?

specific:
  room-types:
    answer: Guests book a room type, such as a king with a view. The hotel assigns the actual room at check-in.
    keywords: [specific room, room number, category]
    questions:
      - Do guests book a specific room or a room type?
      - Are rooms of the same type interchangeable?
      - When is the room number assigned?
      - Can a traveler choose an exact room?
      - What is the unit of inventory?
  overbooking:
    answer: We must never sell more than a hotel allows. A hotel may choose to allow up to 10% more than it physically has.
    keywords: [oversell, overbook, double booking, last room]
    questions:
      - Is overbooking allowed?
      - Can a room ever be double-booked?
      - Do hotels oversell on purpose?
      - What if two people book the last room?
      - Can we sell more than the capacity?
      - Can two guests end up with the same room on the same night?
  hold:
    answer: A room is kept for ten minutes while the guest pays.
    keywords: [lock, reserved during checkout, timeout, abandons]
    questions:
      - Do we hold the room during checkout?
      - How long does a guest have to pay?
      - Does an unpaid reservation expire?
      - What happens if someone abandons the booking?
      - Is the room blocked while the user enters a card?
      - Do we hold the room while the guest enters their card details?
  payment:
    answer: Guests pay when they book, through an external provider that takes a couple of seconds and supports idempotency keys.
    keywords: [up front, prepay, charge, card, gateway]
    questions:
      - When does the guest pay?
      - Do we use a third-party payment provider?
      - Is payment at booking or at the hotel?
      - Do I need to design payments?
      - How long does a charge take?
      - Do guests pay now or at the hotel?
  cancellation:
    answer: Guests can cancel for a refund until the hotel's deadline, and the room goes back on sale.
    keywords: [refundable, policy, cancel a reservation]
    questions:
      - Can guests cancel?
      - Do we handle refunds?
      - Can a reservation be modified?
      - What is the cancellation policy?
      - Does a canceled room become available again?
  booking-window:
    answer: Guests can book up to 365 days ahead. A stay averages three nights and lasts at most 30.
    keywords: [how far in advance, length of stay, longest, future, reserve]
    questions:
      - How far in advance can people book?
      - How long is a typical stay?
      - Is there a maximum number of nights?
      - Can a booking span several nights?
      - How many days of availability do we keep?
  search-filters:
    answer: Travelers search by city or map area, dates and number of guests, and filter by price and amenities.
    keywords: [criteria, location, destination, filtering]
    questions:
      - What can users search by?
      - Which filters do we need?
      - Do we need geographic search?
      - Should results include only available hotels?
      - Do we need full-text search?
  search-freshness:
    answer: Search results may be up to a minute old, as long as the booking itself is right.
    keywords: [stale availability, sold out, outdated, cached]
    questions:
      - Can search results be stale?
      - Does availability in search have to be real time?
      - How soon must a booking show up in search?
      - Is it okay to list a hotel that just sold out?
      - How fresh do the listed prices need to be?
      - Can search show a room that has just been taken?
  pricing:
    answer: Hotels set a price for each room type and night, and change it often. The guest pays the total that they confirmed.
    keywords: [rates, dynamic, vary, seasonal, weekend]
    questions:
      - Do prices vary by date?
      - Is there dynamic pricing?
      - Who sets the rates?
      - What if the price changes during booking?
      - Is the price in search guaranteed?
      - Does the price change from night to night?
  inventory-owner:
    answer: Each hotel gives us an allotment of rooms that only we sell, and it can adjust that allotment.
    keywords: [Expedia, other channels, other sites, source of truth, walk-ins]
    questions:
      - Do hotels also sell rooms on other sites?
      - Are we the source of truth for inventory?
      - Do we sync with the hotels' own systems?
      - How do hotels update availability?
      - Are we one chain or an aggregator?
      - Do hotels also sell these rooms elsewhere?
unspecified: [pets, waitlist, breakfast or add-ons, corporate rates, currencies, taxes, coupons, early check-in, room upgrades, commission, special requests]

figures:
  bookings:
    value: 2000000
    unit: per day
    text: 2 million bookings per day
  searchesPerBooking:
    value: 200
    unit: count
    text: 200 searches per booking
  hotels:
    value: 500000
    unit: count
    text: 500,000 hotels
  roomTypes:
    value: 5
    unit: count
    text: about five room types per hotel
  bookingWindow:
    value: 365
    unit: count
    text: 365 nights open for booking
  rowSize:
    value: 50
    unit: bytes
    text: about 50 bytes per room type and night
