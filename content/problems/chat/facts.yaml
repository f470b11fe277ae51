common:
  features: People send text messages in one-to-one and group conversations, get them in real time and read their history on any of their devices.
  out-of-scope: Leave out voice and video calls, search, contact discovery and sign-up. Concentrate on sending, storing and delivering messages.
  priorities: Never losing a message comes first, then showing everyone the same order, then fast delivery.
  users: We have 50 million daily active users, and 10 million of them are online at the same time.
  traffic: 50 million daily active users send 40 messages each, and 10 million are online at once. Plan for a peak of 50,000 messages per second.
  read-write-ratio: Each message is written once and read a few times, once per receiving device. People mostly read the newest messages and rarely scroll back.
  data-size: A message is about 200 bytes, including its metadata.
  retention: We keep messages on the server indefinitely, even after they are delivered.
  growth: Expect traffic to double within two years. The history only ever grows.
  latency: The sender should get an acknowledgment within 200 ms at p99. An online recipient usually sees the message within a second, and always within 10 seconds.
  availability: Sending must be 99.9% available.
  consistency: Everyone in a conversation must see its messages in the same order. A device may lag briefly, and order across conversations doesn't matter.
  durability: Once the sender sees the check mark, the message must never be lost, even if a server or an Availability Zone fails.
  geography: Start in one Region with three Availability Zones. We expect to expand to other continents later.
  clients: We have iOS, Android, desktop and web apps. Phones often have flaky connections.
  security: Assume that users are already authenticated. Only members may read a conversation, and data is encrypted in transit and at rest.
  constraints: This is a new system, and you may use any managed AWS service or open-source software.

specific:
  groups:
    answer: We support both one-to-one chats and groups, and a group has up to 500 members.
    questions:
      - Is it one-to-one only, or group chat too?
      - What is the maximum group size?
      - Do we need to support group conversations?
      - How many participants can a chat have?
      - Are there huge channels, or just DMs and small groups?
  offline:
    answer: Someone who is offline gets every message, in order, when they come back, however long they were away.
    questions:
      - What happens if the recipient is offline?
      - Do we need offline delivery?
      - Should messages wait for a user whose phone is off?
      - How long do we hold undelivered messages?
      - Does a user get what they missed after reconnecting?
  devices:
    answer: A user can have up to five devices, and all of them show the same conversations.
    questions:
      - Can a user have multiple devices?
      - Do we need to sync between phone and laptop?
      - Is multi-device support required?
      - Can someone be logged in from two places at once?
      - Should a new phone show the old history?
  ordering:
    answer: All members must see the same order within a conversation. When two people write at the same moment, either may come first.
    questions:
      - Does message ordering matter?
      - Do messages have to arrive in order?
      - Must everybody in a group see the same sequence?
      - Do we need a global order or just per chat?
      - What if two people send at the same time?
  receipts:
    answer: Senders see whether a message was sent, delivered and read. The last two may lag by a few seconds.
    questions:
      - Do we need read receipts?
      - Should we show delivery status?
      - Are the sent, delivered and seen ticks in scope?
      - Does the sender know when a message was read?
      - Do we track unread counts?
  presence:
    answer: Online status and typing indicators are nice to have. They can be approximate and up to a minute old.
    questions:
      - Do we need online presence?
      - Should we show last seen?
      - Are typing indicators in scope?
      - Can users see who is online?
      - How accurate does online status have to be?
  media:
    answer: Focus on text. Photos and videos go through an existing upload service, and the message carries only a link.
    questions:
      - Do we support images and videos?
      - Is it text only?
      - Can users send attachments?
      - Do I need to handle file sharing or voice notes?
      - Are media messages in scope?
  end-to-end-encryption:
    answer: The first version has no end-to-end encryption, but we may add it later.
    questions:
      - Do we need end-to-end encryption?
      - Is E2EE required?
      - Can the server read the messages?
      - Should I use the Signal protocol?
      - Are messages encrypted on the device?
  push:
    answer: Users expect an alert on their phone even when the app is closed. About one recipient in five is offline when a message arrives.
    questions:
      - Do we need push notifications?
      - Should users be alerted when the app is closed?
      - Can I rely on APNs and FCM?
      - What share of recipients is offline?
      - How do people learn about a message while the app is in the background?
  edits:
    answer: Messages can't be edited or recalled in the first version.
    questions:
      - Can users edit a message?
      - Do we support unsend?
      - Can a message be deleted for everyone?
      - Are messages immutable?
      - Do we need disappearing messages?
  duplicates:
    answer: A user must never see the same message twice, even on a bad connection.
    questions:
      - Are duplicate messages acceptable?
      - What delivery guarantee do we need?
      - Is at-least-once delivery OK?
      - Do we need exactly-once semantics?
      - Is it a problem if a message shows up twice?

figures:
  dailyUsers:
    value: 50000000
    unit: count
    text: 50 million daily active users
  messagesPerUser:
    value: 40
    unit: per day
    text: 40 messages per user per day
  onlineUsers:
    value: 10000000
    unit: count
    text: 10 million connections open at once
  connectionsPerServer:
    value: 100000
    unit: count
    text: about 100,000 connections per server
    range: [20000, 2000000]
  messageSize:
    value: 200
    unit: bytes
    text: about 200 bytes per message
    range: [75, 1000]
